// assumed: acts ask for it, and cite forms that they don't print.
#import "house.typ": *
#show: paper.with("Қорытынды · Заключение № " + said.application)

#letterhead()
#said.day.kk · #ru(said.day.ru)
#titled([#said.about.kk], [#said.about.ru])

#values(
  (both([Өтініш беруші], [Заявитель]), [#said.applicant.name #linebreak() #said.applicant.number.kk]),
  ..(if said.unit != none { ((both([Тұратын жері], [Где живёт]), pair(said.unit)),) }),
  ..(if said.applicant.at("address", default: none) != none { ((both([Мекенжайы], [Адрес]), said.applicant.address),) }),
  ..(if said.household.len() > 0 { ((both([Отбасының басқа мүшелері], [Другие члены семьи]), said.household.join(linebreak())),) }),
  (claim-label, both([#said.received.kk № #said.application], [№ #said.application #said.received.ru])),
  (subject-label, said.project),
  (both([Мемлекеттік қызмет], [Государственная услуга]), pair(said.service)),
)

#let members = said.at("members", default: none)
#if members != none {
  part(members.title.kk, members.title.ru)
  enum(..members.names)
}

#part([Анықталғаны], [Установлено])
#quoted(said.findings)
#if "typed" in said { typed-answers(said.typed) }

#part([Қорытынды], [Заключение])
#if said.outcome == "positive" { strong(both([Оң], [Положительное])) } else { strong(both([Теріс], [Отрицательное])) }

#let files = said.at("attachments", default: ())
#if files.len() > 0 {
  part([Қосымшалар], [Приложения])
  enum(..files.map(file => [#file.title.kk · #ru(file.title.ru) \ #small[SHA-256: #file.digest]]))
}

#signers(said.signers)
#if members != none {
  caption([Мүшелердің қолдары], [Подписи членов])
  for name in members.names {
    block(breakable: false, above: 1.6em, grid(columns: (1fr, 45mm), column-gutter: 4mm, align: (left + bottom, bottom),
      par(justify: false, name), line(length: 100%, stroke: 0.5pt)))
  }
}
