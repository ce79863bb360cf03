// assumed: no act prints its form.
#import "house.typ": *
#show: paper.with("Шешім · Решение № " + said.application)

#letterhead()
#addressed()
#if said.list == none [
  #titled([Мемлекеттік қызмет көрсету туралы шешім], [Решение об оказании государственной услуги])

  Сіздің #said.received.kk № #said.application #claim.your-kk #named(said.service.kk) мемлекеттік қызметі бойынша қаралды. Сізге қызмет көрсетілсін деп шешілді.

  #ru[#claim.your-ru № #said.application #said.received.ru на государственную услугу #named(said.service.ru) #claim.considered-ru;. Решено оказать вам услугу.]
] else [
  #titled([Тізімді бекіту туралы шешім], [Решение об утверждении списка])

  #said.received.kk № #said.application #claim.with-kk ұсынылған тізім бекітілсін.

  #ru[Утвердить список, предложенный #claim.with-ru № #said.application #said.received.ru.]
]

#values((subject-label, said.project), ..said.answers.map(one => (pair(one.title), one.text)))
#if said.gives != none and "last" in said.gives {
  values(
    (both([Берілді], [Выдано]), pair(said.gives.what)),
    (both([Соңғы күні], [Последний день действия]), pair(said.gives.last)),
    ..(if "renew" in said.gives {
      ((both([Қайта өтініш қабылдана бастайтын күн], [Снова подать заявление можно с этого дня]), pair(said.gives.renew)),)
    }))
} else if said.gives != none {
  values(
    (both([Көмек түрі], [Вид помощи]), pair(said.gives.what)),
    (if said.list == none { both([Мөлшері], [Размер]) } else { both([Бір адамға], [На одного человека]) }, pair(said.gives.sum)),
    ..(if "months" in said.gives { ((both([Қай айлар үшін], [За какие месяцы]), pair(said.gives.months)),) }),
    ..(if "reckoning" in said.gives { ((both([Есебі], [Расчёт]), pair(said.gives.reckoning)),) }),
    ..(if said.list != none {
      ((both([Қай күнге], [К какому дню]), pair(said.list.for_day)),
       (both([Тізімдегі адам саны], [Человек в списке]), str(said.list.people)),
       (both([Барлығы], [Всего]), [#said.list.total ₸]))
    }),
    ..(if said.in_kind != none { ((both([Заттай түрде], [В натуральной форме]), said.in_kind),) }))
}

#if said.reasons != none {
  caption([Негіздемесі], [Обоснование])
  quoted(said.reasons)
}
#departure()

#closing()
#calculation()
