// assumed: no act asks for it. One page for each person on a list.
#import "house.typ": *
#show: paper.with("Хат · Письмо № " + said.number, counted: false)

#for (place, one) in said.people.enumerate() {
  if place > 0 { pagebreak() }
  letterhead()
  grid(columns: (1fr, 78mm), column-gutter: 8mm,
    [#pair(said.day) \ № #said.number #if said.from != none and said.office == none { linebreak() + small(said.from) }],
    { set par(justify: false); strong(one.name); if one.address != none { linebreak() + one.address } })
  v(1.5em)
  titled([#said.service.kk], [#said.service.ru])

  [Сізге әлеуметтік көмек тағайындалды. Ол үшін өтініш берудің қажеті жоқ.

  #ru[Вам назначена социальная помощь. Подавать заявление для этого не нужно.]]

  let gives = one.at("gives", default: said.gives)
  values(
    (both([Қай күнге], [К какому дню]), pair(said.for_day)),
    (both([Кімдерге беріледі], [Кому полагается]), pair(gives.what)),
    (both([Мөлшері], [Размер]), pair(gives.sum)),
    ..(if "reckoning" in gives { ((both([Есебі], [Расчёт]), pair(gives.reckoning)),) }))
  signers(said.signers)
}
