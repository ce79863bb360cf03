// assumed: the Code lets an applicant read the file; no act prints a form for what was written in the case.
#import "house.typ": *
#show: paper.with("Хат алмасу · Переписка, № " + said.number, size: 10.5pt)

#letterhead()
#titled([№ #said.number іс бойынша хат алмасу мен қарсылықтар], [Переписка и возражения по делу № #said.number])

#let kinds = (
  applicant: ([Өтініш берушінің хабары], [Сообщение заявителя]),
  office: ([Мекеменің хабары], [Сообщение учреждения]),
  expert: ([Сарапшының сұрағы], [Вопрос эксперта]),
  objection: ([Өтініш берушінің қарсылығы], [Возражение заявителя]),
  waiver: ([Өтініш беруші шешімді күтпей қабылдауды сұрады], [Заявитель попросил принять решение, не дожидаясь срока]),
)
#for entry in said.entries {
  caption(..kinds.at(entry.kind))
  block(sticky: entry.text != none, small[#entry.at.kk · #ru(entry.at.ru)])
  if entry.text != none { quoted(entry.text) }
  if entry.files > 0 [Қоса берілген файлдар · #ru[Приложено файлов]: #entry.files]
}
