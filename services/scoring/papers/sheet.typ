// The evaluation sheet: the official form, then the reasons for each row's points, part by part. `sys.inputs.sheet` is JSON.
#let sheet = json(bytes(sys.inputs.sheet))
#let said = sheet.words

#set document(title: said.sheet + ": " + sheet.body + ", " + sheet.period, date: datetime(..sheet.drawn))
#set page(paper: "a4", margin: (x: 20mm, y: 18mm), numbering: "1 / 1", header: if json(bytes(sys.inputs.specimen)) {
  align(center, text(size: 8pt, weight: "bold", fill: rgb("#a02020"))[ҮЛГІ · ОБРАЗЕЦ])
})
#set text(font: ("Noto Sans", "PT Serif", "DejaVu Sans"), lang: sheet.language, size: 9.5pt)
#set par(leading: 0.55em)
#set table(stroke: 0.5pt, inset: 5pt)
#show table.cell.where(y: 0): strong
#show heading.where(level: 1): set align(center)
#show heading.where(level: 2): set block(above: 1.4em, below: 0.8em)

#align(right, said.form)
= #said.sheet
#align(center)[
  #strong(sheet.body) \
  #text(size: 7.5pt, said.body) \
  #strong(sheet.period) \
  #text(size: 7.5pt, said.period)
]

#for part in sheet.parts [
  == #part.title

  #table(
    columns: (14mm, 1fr, 26mm),
    align: (center, left, center),
    table.header(said.number, said.criterion, said.points),
    ..part.lines.map(line => (line.number, line.title, line.points)).flatten(),
    [], strong(said.total), strong(part.total),
  )
]

#for part in sheet.parts [
  #pagebreak()
  == #said.reasons

  #if sheet.parts.len() > 1 { strong(part.title) }

  #table(
    columns: (12mm, 20mm, 28mm, 1fr, 42mm),
    align: (center, center, left, left, left),
    table.header(said.number, said.points + " / " + said.max, said.paragraph, said.because, said.organisations),
    ..part.reasons.map(row => (row.number, row.points, row.paragraph, row.because, row.organisations)).flatten(),
  )

  #if part.missing.len() > 0 [
    == #said.missing

    #table(
      columns: (14mm, 34mm, 1fr, 1fr),
      table.header(said.row, said.organisation, said.what, said.whom),
      ..part.missing.map(lack => (lack.row, lack.organisation, lack.what, lack.whom)).flatten(),
    )
    #part.more
  ]

  #v(1em)
  #for note in part.notes [
    #text(size: 7.5pt)[#note.at(0): #note.at(1)] \
  ]
]
