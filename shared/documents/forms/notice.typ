// assumed: the texts ask for a notice; no act prints its form.
#import "house.typ": *
#show: paper.with("Хабарлама · Уведомление № " + said.number, size: if "signers" in said { 10pt } else { 11pt })

#letterhead()
#addressed()
#titled([#said.title.kk], [#said.title.ru])

#if said.given.len() > 0 {
  block(stroke: 0.8pt, inset: 4mm, width: 100%, align(center, text(size: 14pt, {
    strong(said.given.map(one => one.kk).join(linebreak()))
    parbreak()
    said.given.map(one => one.ru).join(linebreak())
  })))
}

#let paragraphs = said.at("text_without_reasons", default: said.text)
#for (language, words) in (("kk", paragraphs.kk), ("ru", paragraphs.ru)) {
  par(text(lang: language, words.replace("\n\n", "\n")))
}

#if "reasons" in said {
  caption([Негіздемесі], [Обоснование])
  quoted(said.reasons)
}

#how-to-repay()
#objections()
#if "signers" in said { closing() } else { remedies() }
