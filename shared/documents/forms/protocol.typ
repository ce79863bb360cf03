// assumed: the texts say what a protocol holds; no act prints its form.
#import "house.typ": *
#show: paper.with("Хаттама · Протокол № " + said.number, size: 10pt)

#if said.approver != none {
  align(right, block(width: 70mm, below: 1.4em, align(left)[
    #set par(justify: false)
    #both(strong[БЕКІТЕМІН], [УТВЕРЖДАЮ]) \
    #pair(post(seats.at(said.approver.seat))) \
    #v(5mm)
    #line(length: 100%, stroke: 0.5pt)
    #if said.approver.name != none { strong(said.approver.name) }
  ]))
}
#letterhead()
#titled([#said.title.kk отырысының № #said.number хаттамасы], [#said.title.ru. Протокол заседания № #said.number])
#v(0.3em)
#grid(columns: (1fr, 72mm), column-gutter: 4mm, par(justify: false, said.place), align(right, pair(said.begun)))

#part([Қатысқандар], [Присутствовали])
#table(columns: (8mm, 1fr, 56mm, 40mm), align: (center, left, left, left),
  columns-of(([№], []), ([Аты-жөні], [Имя, фамилия]), ([Орны], [Место в составе]), ([Қатысуы], [Присутствие])),
  ..numbered(said.members.map(m => (m.name, pair(seats.at(m.seat)), if m.present { both([қатысты], [присутствовал(а)]) } else { both([қатысқан жоқ], [отсутствовал(а)]) }))))
#both([Мүшелер саны – #said.members.len(), қатысқаны – #said.members.filter(m => m.present).len(). Кворум бар.],
  [Членов – #said.members.len(), присутствуют – #said.members.filter(m => m.present).len(). Кворум имеется.])
#v(0.4em)
#grid(columns: (1fr, 1fr), [Төрағалық етуші · #ru[Председательствующий] \ #strong(said.presided)], [Хатшы · #ru[Секретарь] \ #strong(said.secretary)])

#let ranking = said.at("ranking", default: none)
#let signing = said.signers.map(s => (name: s.name, role: seats.at(s.seat)))
// More lines for signatures than this would not fit on one page with the end of the table.
#let kept = calc.min(signing.len(), 9)
#let ending = {
  set align(left)
  if ranking != none and ranking.at_least != "0" [Өту балы · #ru[Проходной балл]: #ranking.at_least #parbreak()]
  if said.taken_off.len() > 0 [Күн тәртібінен алынды · #ru[Сняты с повестки дня]: #said.taken_off.join(", ") #parbreak()]
  if ranking == none {
    both([Өтініш берушілер, сомалар, талқылау, дауыстар және негіздеме көрсетілген қосымшаларда; қосымшалар – осы хаттаманың бөлігі.],
      [Заявители, суммы, обсуждение, голоса и обоснование – в указанных приложениях; они – неотъемлемая часть протокола.])
  } else {
    both([Әр мүшенің балдары мен негіздеме көрсетілген қосымшаларда; қосымшалар – осы хаттаманың бөлігі.],
      [Баллы каждого члена и обоснование – в указанных приложениях; они – неотъемлемая часть протокола.])
  }
  signers(signing.slice(0, kept))
}

// The signatures are the table's last row. A cell in an invisible column ties them to the last decisions, so that no
// page holds signatures alone.
#let signed-table(columns, alignment, captions, rows) = {
  let tied = calc.min(rows.len(), 2)
  let tie(span) = table.cell(rowspan: span, breakable: false, stroke: none, inset: 0pt)[]
  table(columns: (..columns, 0pt), align: (..alignment, left),
    table.header(..captions.map(c => strong(both(..c))), tie(1)),
    ..rows.slice(0, rows.len() - tied).map(row => (..row, tie(1))).flatten(),
    ..rows.at(-tied), tie(tied + 1), ..rows.slice(rows.len() - tied + 1).flatten(),
    table.cell(colspan: columns.len(), stroke: (x: none, bottom: none), inset: (x: 0pt, top: 1em), ending))
}

#if ranking == none [
  #part([Күн тәртібі және қабылданған шешімдер], [Повестка дня и принятые решения])
  #signed-table((9mm, 36mm, 1fr, 17mm, 17mm, 20mm, 22mm), (center, left, left, center, center, center, center),
    (([№], []), (capital(claim.kk), capital(claim.ru)), ([Шешім], [Решение]), ([жақтап], [за]), ([қарсы], [против]), ([қалыс], [воздерж.]), ([Қосымша], [Прилож.])),
    said.items.enumerate(start: 1).map(((annex, i)) =>
      (str(i.position), i.number, strong(pair(decisions.at(i.decision))), ..i.count.map(str), str(annex))))
] else [
  #part([Конкурс қорытындысы], [Итоги конкурса])
  #signed-table((15mm, 42mm, 16mm, 1fr, 22mm), (center, left, center, left, center),
    (([Орны], [Место]), (capital(claim.kk), capital(claim.ru)), ([Балы], [Баллы]), ([Шешім], [Решение]), ([Қосымша], [Прилож.])),
    ranking.rows.map(r => (
      str(r.place), [#r.number #if r.lot != none [\ Лот: #r.lot]], r.points,
      par(justify: false)[
        #strong[#decisions.at(r.decision).kk · #ru(decisions.at(r.decision).ru)]
        #if "is_excluded" in r [\ Конкурстан шығарылды · #ru[Исключено из конкурса]]
        #if r.sum != none [\ #r.sum теңге · #ru[тенге]]
        #if r.ground != none [\ #pair(r.ground)]
      ],
      str(r.annex),
    )))
]
#if signing.len() > kept { signers(signing.slice(kept)) }
