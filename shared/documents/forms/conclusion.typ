// assumed: the acts ask for an expertise and recommendations, and print no form. Without `experts`, it is the applicant's copy.
#import "house.typ": *
#let is-copy = said.experts.len() == 0
#show: paper.with("Сараптама қорытындысы · Заключение экспертизы № " + said.number, size: 10.5pt)

#letterhead()
#said.day.kk · #ru(said.day.ru) #h(1fr) #if is-copy { strong[Көшірме · #ru[Копия]] }
#titled([Сараптама қорытындысы], [Заключение экспертизы])

#values(
  (both([Өтініш беруші], [Заявитель]), [#said.applicant.name #linebreak() #said.applicant.number.kk]),
  (claim-label, both([#said.received.kk № #said.number], [№ #said.number #said.received.ru])),
  (both([Жоба], [Проект]), said.project),
  (both([Мемлекеттік қызмет], [Государственная услуга]), pair(said.service)),
)

#if said.version > 1 {
  part([#said.version\-нұсқа. Түзету себебі], [Редакция #said.version. Причина исправления])
  quoted(said.reason)
}

#if said.criteria.len() > 0 {
  let commented = said.criteria.any(c => c.comment != none)
  let remark(cell) = if commented { (cell,) } else { () }
  part([Өлшемшарттар бойынша бағалау], [Оценка по критериям])
  table(columns: if commented { (52mm, 20mm, 1fr) } else { (1fr, 20mm) }, align: (left, center, left),
    columns-of(([Критерий], [Критерий]), ([Балл], [Баллы]), ..remark(([Түсіндірме], [Комментарий]))),
    ..said.criteria.map(c => (if c.title != none { pair(c.title) }, [*#c.points* / #c.most], ..remark([#c.comment]))).flatten(),
    strong(both([Барлығы], [Всего])), [*#said.criteria.map(c => c.points).sum()* / #said.criteria.map(c => c.most).sum()], ..remark([]))
}

#part([Негіздеме], [Обоснование])
#quoted(said.findings)

#part([Ұсыным], [Рекомендация])
#strong(if said.recommended { both([Жобаны қолдау ұсынылады], [Рекомендуется поддержать проект]) } else {
  both([Жобаны қолдау ұсынылмайды], [Не рекомендуется поддерживать проект])
})

#if is-copy {
  block(above: 1.6em, text(size: 9pt, both(
    [Түпнұсқаға жетекші сарапшы қол қойған. Бұл көшірмеде сарапшылардың аты-жөні көрсетілмейді.],
    [Оригинал подписан ведущим экспертом. В этой копии имена экспертов не указываются.])))
} else {
  block(breakable: false, above: 1.4em, {
    part([Сарапшылар], [Эксперты])
    enum(..said.experts.map(expert => [#expert.name#if expert.lead [, жетекші сарапшы · #ru[ведущий эксперт]]
      #for digest in expert.report [\ #small[Есеп · #ru[Отчёт], SHA-256: #digest]]]))
    signers(said.signers)
  })
}
