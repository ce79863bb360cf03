// assumed: the texts name an extract from the protocol as the result; no act prints its form.
#import "house.typ": *
#show: paper.with("Хаттамадан үзінді · Выписка из протокола № " + said.protocol)

#let standing = said.at("standing", default: none)
#letterhead()
#if said.number != none [№ #said.number]
#titled([№ #said.protocol хаттамадан үзінді], [Выписка из протокола № #said.protocol])
#values(
  (both([Өтініш беруші], [Заявитель]), [#said.applicant.name, #said.applicant.number.kk]),
  (both([Жоба], [Проект]), said.project),
  ..(if standing != none { ((both([Жинаған балы], [Набрано баллов]), standing.points), (both([Алған орны], [Место]), str(standing.place))) }),
  ..(if said.sum != none { ((both([Сұралған сома], [Запрошенная сумма]), pair(if said.requested == none { said.sum } else { said.requested })),) }),
  ..(if said.requested != none { ((both([Бөлінген сома], [Выделенная сумма]), pair(said.sum)),) }),
)

#block(breakable: false)[
  #part([Шешім], [Решение])
  #text(size: 12pt, strong(pair(decisions.at(said.decision))))
  #if said.reasons != none {
    v(0.6em)
    caption([Негіздемесі], [Обоснование])
    quoted(said.reasons)
  }
]

#closing()
