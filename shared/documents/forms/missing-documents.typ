// assumed: an applicant whose package is not accepted is told in writing what is missing; no act prints a form.
#import "house.typ": *
#show: paper.with("Жетіспейтін құжаттар тізімі · Перечень недостающих документов", size: 10pt)
#set par(justify: false)

#letterhead()
#titled([Жетіспейтін құжаттар тізімі], [Перечень недостающих документов])
#values(width: 46mm,
  (both([Мемлекеттік қызмет], [Государственная услуга]), pair(said.service)),
  (both([Қызмет түрі], [Вид услуги]), pair(said.procedure)),
  (both([Өтініш беруші], [Заявитель]), [#said.name #linebreak() ЖСН (БСН) / #ru[ИИН (БИН)] #said.id_number]),
  (both([Жүгінген уақыты], [Время обращения]), pair(said.brought)),
)

#both([Құжаттар топтамасы толық болмағандықтан қабылданбады. Мына құжаттар жетіспейді:],
  [Пакет документов не принят, так как он неполный. Не хватает следующих документов:])

#table(columns: (8mm, 1fr), align: (center, left),
  columns-of(([№], []), ([Құжат], [Документ])),
  ..numbered(said.missing.map(d => ({
    strong(pair(d.title))
    if d.hint != none { block(above: 0.7em, text(size: 8.5pt, pair(d.hint))) }
  },))))

#if said.note != none [
  #caption([Түсініктеме], [Пояснение])
  #quoted(said.note)
]

#part([Әрі қарай не істеу керек], [Что делать дальше])
#both([#capital(claim.kk) тіркелген жоқ, қызмет көрсету мерзімі басталған жоқ. Құжаттарды толықтырып, қайта жүгіне аласыз.],
  [Регистрация #claim.of-ru не проводилась, срок оказания услуги не начался. Вы можете обратиться снова с полным пакетом документов.])

#if said.closes != none {
  strong(both([Қабылдау аяқталатын уақыт: #said.closes.kk.], [Приём заканчивается: #said.closes.ru.]))
} else if said.outside_call {
  strong(both([Жүгінген кезде қабылдау ашық болған жоқ. Құжаттар тек жарияланған қабылдау кезінде қабылданады.],
    [В момент обращения приём не был открыт. Документы принимают только во время объявленного приёма.]))
}

#if said.signers.len() > 0 { signers(said.signers) } else {
  parbreak()
  both([Топтаманы порталда жүйе тексерді.], [Пакет проверен системой на портале.])
}
