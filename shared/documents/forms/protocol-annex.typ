// assumed: each applicant's details are in a separate annex, so that each can be shown only their own.
#import "house.typ": *
#show: paper.with("№ " + said.number + " хаттамаға " + said.place_in_agenda + "-қосымша · Приложение к протоколу")

#align(right, both([№ #said.number хаттамаға #(said.place_in_agenda)-қосымша], [Приложение #said.place_in_agenda к протоколу № #said.number]))
#titled([№ #said.application #claim.object-kk қарау], [Рассмотрение #claim.of-ru])
#let merits = said.at("merits", default: (recommended: none, grounds: ()))
#let verdict = if merits.recommended != none {
  if merits.recommended { both([Қолдау ұсынылды], [Рекомендовано поддержать]) } else { strong(both([Қолдау ұсынылмады], [Поддерживать не рекомендовано])) }
  if merits.is_later [\ #both([Бұл қорытынды талқылаудан кейін түсті.], [Это заключение поступило после обсуждения.])]
}
#values(
  (both([Күн тәртібіндегі нөмірі], [Номер в повестке]), str(said.position)),
  (both([Өтініш беруші], [Заявитель]), [#said.applicant.name, #said.applicant.number.kk]),
  (if said.proposed == none { both([Жоба], [Проект]) } else { subject-label }, said.project),
  ..(if said.sum != none { ((both([Сұралған сома], [Запрошенная сумма]), pair(said.sum)),) }),
  ..(if said.proposed_sum != none { ((if said.decision == "granted" { both([Бөлінген сома], [Выделенная сумма]) } else { both([Ұсынылған сома], [Предложенная сумма]) }, pair(said.proposed_sum)),) }),
  ..(if said.proposed != none { ((both([Ұсынылған көмек], [Предложенная помощь]), pair(said.proposed)),) }),
  ..(if said.proposed != none and said.total != none { ((both([Барлығы, теңге], [Всего, тенге]), said.total),) }),
  ..(if "sum_reason" in said { ((both([Сома неге азайтылды], [Почему сумма уменьшена]), said.sum_reason),) }),
  ..(if verdict != none { ((both([Сараптама қорытындысы], [Заключение экспертизы]), verdict),) }),
  ..merits.grounds.map(ground => (both([Есеп бойынша бас тарту негізі], [Основание для отказа по расчёту]), strong(pair(ground)))),
)

#if said.note != none {
  part([Талқылау], [Обсуждение])
  quoted(said.note)
}

#let scoring = said.at("scoring", default: none)
#if scoring == none [
  #part([Дауыс беру], [Голосование])
  #table(columns: (8mm, 1fr, 74mm), align: (center, left, left),
    columns-of(([№], []), ([Аты-жөні], [Имя, фамилия]), ([Дауысы], [Голос])),
    ..numbered(said.votes.map(v => (v.name, pair(choices.at(v.choice))))))
  #both([Жақтап – #said.count.at(0), қарсы – #said.count.at(1), қалыс қалды – #said.count.at(2)], [За – #said.count.at(0), против – #said.count.at(1), воздержались – #said.count.at(2)])
] else if "is_excluded" in scoring [
  #part([Конкурстан шығару], [Исключение из конкурса])
  #both([Өтінішке балл есептелмейді және орын берілмейді.], [Баллы по заявлению не учитываются, и место ему не присваивается.])
  #if scoring.recused.len() > 0 [#parbreak() #choices.recused.kk · #ru(choices.recused.ru): #scoring.recused.join(", ")]
  #v(0.6em)
] else [
  #part([Бағалау], [Оценка])
  #if scoring.sheets.len() > 0 {
    // The members are the columns, five to a table, because a criterion's title needs the width.
    for sheets in scoring.sheets.chunks(5) {
      set par(justify: false)
      set text(size: 9.5pt)
      table(columns: (1fr, ..sheets.map(_ => 23mm)), align: (left, ..sheets.map(_ => center)),
        table.header(strong(both([Өлшемшарт], [Критерий])), ..sheets.map(s => strong(s.name))),
        ..scoring.criteria.enumerate().map(((i, c)) => ([#pair(c.title) (0–#c.most)], ..sheets.map(s => str(s.points.at(i))))).flatten(),
        strong[Барлығы · #ru[Итого]], ..sheets.map(s => strong(str(s.points.sum()))))
    }
  }
  #if scoring.recused.len() > 0 [#choices.recused.kk · #ru(choices.recused.ru): #scoring.recused.join(", ") #parbreak()]
  #if scoring.abstained.len() > 0 [Қалыс қалды · #ru[Воздержались]: #scoring.abstained.join(", ") #parbreak()]
  #if scoring.kept_from != none [#both([№ #scoring.kept_from іс бойынша қойылған балдар сақталды.], [Сохранены баллы, выставленные по делу № #scoring.kept_from.]) #parbreak()]
  #values(
    ..(if scoring.lot != none { (([Лот], scoring.lot),) }),
    ..(if scoring.added > 0 { ((both([Орташа балл], [Средний балл]), scoring.mean), (both([Қосымша балл], [Дополнительные баллы]), [#scoring.added #if scoring.added_reason != none [– #scoring.added_reason]])) }),
    (both([Жинаған балы], [Набрано баллов]), scoring.points),
    (both([Алған орны], [Место]), str(scoring.place)),
  )
]

#block(breakable: false)[
  #part([Шешім], [Решение])
  #text(size: 12pt, strong(pair(decisions.at(said.decision))))
  #if said.decision == "granted" and merits.recommended == false {
    block(stroke: 0.8pt, inset: 3mm, width: 100%, both([Шешім сараптама қорытындысымен сәйкес келмейді.], [Решение расходится с заключением экспертизы.]))
  }
  #if "ground" in said {
    v(0.6em)
    caption([Негізі], [Основание])
    quoted(pair(said.ground))
  }
  #if said.reasons != none {
    v(0.6em)
    caption([Негіздемесі], [Обоснование])
    quoted(said.reasons)
  }
]
