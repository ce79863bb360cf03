// assumed: no act prints its form. It is rendered on each download, from the rows that the signed annexes hold.
#import "house.typ": *
#show: paper.with("№ " + said.number + " хаттама: шешімдер тізімі · Список решений к протоколу", size: 10pt)

#letterhead()
#titled([№ #said.number хаттама бойынша шешімдер тізімі], [Список решений по протоколу № #said.number])
#v(0.3em)
#grid(columns: (1fr, 72mm), column-gutter: 4mm, par(justify: false, pair(said.title)), align(right, pair(said.begun)))

#let rows = said.items.map(i => i.row).filter(row => row != none)
#let count(decision) = rows.filter(row => row.decision == decision).len()
#let cells(i) = if i.row == none {
  (str(i.position), i.number, table.cell(colspan: 2, [Деректері өшірілген · #ru[Данные удалены]]))
} else {
  (str(i.position), [#strong(i.row.name) \ #text(size: 8.5pt, i.number)], {
    if i.row.benefit != none { pair(i.row.benefit) } else { strong[#decisions.at(i.row.decision).kk · #ru(decisions.at(i.row.decision).ru)] }
    if i.row.project != none [\ #i.row.project]
  }, if i.row.total != none { strong(i.row.total) } else [–])
}
#set table.cell(breakable: false)
#table(columns: (9mm, 50mm, 1fr, 31mm), align: (center, left, left, right),
  columns-of(([№], []), ([Өтініш беруші], [Заявитель]), ([Шешім], [Решение]), ([Сомасы, теңге], [Сумма, тенге])),
  ..said.items.map(cells).flatten(),
  table.footer(repeat: false,
    table.cell(colspan: 3, align: left, strong(both([Барлығы. Қолдау тапқаны – #count("granted"), бас тартылғаны – #count("refused")],
      [Итого. Поддержано – #count("granted"), отказано – #count("refused")]))),
    strong(if said.total != none { said.total } else [–])))

#set text(size: 8.5pt)
#if rows.len() < said.items.len() {
  both([Деректері өшірілген адамдар қорытындыға кірмейді.], [Люди, чьи данные удалены, в итог не входят.])
  parbreak()
}
#if said.total != none and rows.any(row => row.decision == "granted" and row.total == none) {
  both([Сомасы көрсетілмеген көмек қорытындыға кірмейді.], [Помощь без суммы в итог не входит.])
  parbreak()
}
#both([Тізім хаттаманың қосымшаларынан жасалған. Сома – барлық төлемнің жиыны; АЕК отырыс күнгі мөлшерде алынған. Қол хаттамаға қойылады. Тізім мен қосымшаларды сканерлемеңіз: оларда дербес деректер бар.],
  [Список составлен из приложений к протоколу. Сумма включает все выплаты; МРП взят на день заседания. Подписи ставят на протоколе. Список и приложения не сканируйте: в них персональные данные.])
