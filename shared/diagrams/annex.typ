// A diagram as an annex to an act. All values are plain text; see pdf.py.
#let values = json(bytes(sys.inputs.said))
#let pixel = 0.75pt

#set document(title: values.title + ": " + values.service)
#set text(font: ("PT Serif", "Noto Sans", "DejaVu Sans"), size: 9.5pt, lang: values.language)
#set par(leading: 0.5em, spacing: 0.7em)
#set page(paper: "a4", flipped: values.landscape, margin: (left: 16mm, right: 10mm, top: 10mm, bottom: 13mm), footer: context {
  if counter(page).final().first() > 1 { align(center, counter(page).display("1 / 1", both: true)) }
})
#show heading.where(level: 1): set text(size: 12pt)
#show heading.where(level: 2): set text(size: 10.5pt)
#show heading: set block(above: 1em, below: 0.6em)

#let head = block(width: 100%, {
  align(right, block(width: 85%, text(size: 8pt)[#strong(values.annex) \ #values.act.replace("№ ", "№\u{a0}")]))
  set align(center)
  heading(level: 1, values.title)
  par(values.official_name)
  if values.service != values.official_name { par(emph(values.service)) }
  if values.total != "" { par(values.total) }
})

#let legend = block(width: 100%, breakable: false, {
  heading(level: 2, values.heading-legend)
  set text(size: 8pt)
  set par(leading: 0.4em)
  let cells = values.legend.map(entry => (pdf.artifact(image(bytes(entry.svg), format: "svg", width: 8mm)), entry.title))
  let free-cells = calc.rem-euclid(-cells.len(), 3)
  cells.last().last() = grid.cell(colspan: 1 + 2 * free-cells, cells.last().last())
  grid(columns: (8mm, 1fr) * 3, column-gutter: 1.5mm, inset: (y: 0.5mm), align: horizon, ..cells.flatten())
})

#let notes = if values.contradictions.len() > 0 {
  heading(level: 2, values.heading-contradictions)
  text(size: 8.5pt, enum(..values.contradictions))
}

#layout(area => {
  let gap = 3mm
  let height-of(part) = measure(part, width: area.width).height + 1.5 * gap
  let below-head = area.height - height-of(head)
  let above-legend = below-head - height-of(legend)
  head
  for picture in values.pictures {
    let (width, height) = (picture.width * pixel, picture.height * pixel)
    let scale = calc.min(1, area.width / width, calc.max(below-head, area.height / 2) / height)
    // Shrink the picture a little if the legend and the notes, or at least the legend, then fit on its page.
    for (room, least) in ((above-legend, 0.67), (above-legend - height-of(notes), 0.72)) {
      if values.pictures.len() == 1 and room / height > least { scale = calc.min(scale, room / height) }
    }
    block(width: 100%, above: gap, below: gap, align(center, image(
      bytes(picture.svg), format: "svg", width: width * scale, alt: values.description,
    )))
  }
  legend
  block(breakable: height-of(notes) > area.height / 2, above: 1.5 * gap, notes)
})
