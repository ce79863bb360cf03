// assumed: the Code lets an applicant read the file; no act prints a form for the part of a protocol that concerns them.
#import "house.typ": *
#show: paper.with("Хаттаманың бөлігі · Часть протокола, № " + said.application, size: 10.5pt)

#letterhead()
#titled([Отырыс хаттамасының № #said.application #claim.kk туралы бөлігі], [Часть протокола заседания о рассмотрении #claim.of-ru № #said.application])
#if not said.is_final {
  block(stroke: 0.8pt, inset: 3mm, width: 100%, strong(both([Хаттама әлі түпкілікті емес және өзгеруі мүмкін.], [Протокол ещё не окончательный и может измениться.])))
}
#values(
  (both([Кім қарады], [Кто рассматривал]), pair(said.title)),
  (both([Қашан және қайда], [Когда и где]), [#pair(said.begun) \ #said.place]),
  ..(if said.protocol != none { ((both([Хаттама], [Протокол]), [№ #said.protocol]),) }),
  (both([Өтініш беруші], [Заявитель]), said.applicant.name),
)

#part([Қатысқандар], [Присутствовали])
#table(columns: (8mm, 1fr, 74mm), align: (center, left, left),
  columns-of(([№], []), ([Аты-жөні], [Имя, фамилия]), ([Орны], [Место в составе])),
  ..numbered(said.present.map(m => (m.name, [#seats.at(m.seat).kk · #ru(seats.at(m.seat).ru)]))))
#both([Мүшелер саны – #said.members, қатысқаны – #said.present.len().], [Членов – #said.members, присутствовали – #said.present.len().])

#block(breakable: false)[
  #part([Шешім], [Решение])
  #text(size: 12pt, strong(pair(decisions.at(said.decision))))

  #if said.count.sum() > 0 { both([Жақтап – #said.count.at(0), қарсы – #said.count.at(1), қалыс қалды – #said.count.at(2)], [За – #said.count.at(0), против – #said.count.at(1), воздержались – #said.count.at(2)]) }
]
#if said.is_advice { both([Бұл – ұсыным. Түпкілікті шешім бөлек қабылданады.], [Это рекомендация. Окончательное решение принимается отдельно.]) }
#if said.ground != none {
  caption([Негізі], [Основание])
  quoted(pair(said.ground))
}
#if said.reasons != none {
  caption([Негіздемесі], [Обоснование])
  quoted(said.reasons)
}

#let entered = said.at("entered_by", default: ()).join(", ")
#if entered != none {
  block(above: 1.2em, both([Хаттамаға қағазда қойылған қолдарды жүйеге хатшы енгізді: #entered. Скан мекемеде сақталады.],
    [Подписи под протоколом, поставленные на бумаге, внёс в систему секретарь: #entered. Скан хранится в учреждении.]))
}

#v(0.8em)
#small(both([Хаттаманың басқа адамдарға қатысты бөліктері келтірілмеген.], [Части протокола, которые касаются других людей, не приводятся.]))
