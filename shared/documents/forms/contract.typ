// assumed: order no. 18 of 6 March 2019 has the official form (annexes 4 and 5), which isn't at hand. Put its two texts in place of ours,
// the Kazakh one whole, then the Russian one whole; the table of facts and that of the parties stay.
#import "house.typ": *
// Where no money is asked for, `said.sum` is none, and the contract gives what was applied for.
#let pays = said.sum != none
#let lot = said.at("lot", default: none)
#let kind = if pays { (kk: "Грант беру туралы шарт", ru: "Договор о предоставлении гранта") } else { (kk: "Шарт", ru: "Договор") }
#show: paper.with(kind.kk + " · " + kind.ru + " № " + said.number, size: 10.5pt)
#show heading.where(level: 2): set align(center)
#let called = (
  provider: if pays { (kk: "Грант беруші", ru: "Грантодатель") } else { (kk: "Қызмет беруші", ru: "Услугодатель") },
  financial-agency: (kk: "Қаржы агенттігі", ru: "Финансовое агентство"),
  national-institute: (kk: "Ұлттық институт", ru: "Национальный институт"),
  applicant: if pays { (kk: "Грант алушы", ru: "Грантополучатель") } else { (kk: "Қызмет алушы", ru: "Услугополучатель") },
)
#let blank = "____________"
#let name-of(p, language) = if p.name == none { called.at(p.party).at(language) } else if type(p.name) == dictionary { p.name.at(language) } else { p.name }
#let of-party(p, language) = {
  strong(name-of(p, language))
  if p.number != none [, #p.number.at(language)]
  if p.name != none [ (#if language == "kk" [бұдан әрі – ] else [далее – ]#called.at(p.party).at(language))]
  if p.signs.name not in (none, p.name) { if language == "kk" [, атынан: #p.signs.name] else [, в лице: #p.signs.name] }
}

// The place is the provider's public address, or else its registered one.
#let drawn(language) = {
  let provider = said.parties.find(p => p.party == "provider")
  let place = if said.office != none { said.office.address.at(language) } else if provider != none { provider.address }
  let (where, when) = (kk: ("Жасалған жері", "Жасалған күні"), ru: ("Место составления", "Дата составления")).at(language)
  set par(justify: false)
  grid(columns: (1fr, auto), column-gutter: 8mm, [#where: #if place == none { blank } else { place }], [#when: #said.day.at(language)])
}

#let periods = (
  month: (kk: "әр айдың", ru: "каждого месяца"),
  quarter: (kk: "әр тоқсанның", ru: "каждого квартала"),
  year: (kk: "әр жылдың", ru: "каждого года"),
)
#let starts = (signed: (kk: "шарт күшіне енген", ru: "вступления договора в силу"), paid: (kk: "грант төленген", ru: "выплаты гранта"))
#let obligation(one) = (
  kk: {
    [#called.applicant.kk #named(one.title.kk) міндеттемесін орындайды]
    if one.is_conditional [ (қызмет қағидаларында көзделген жағдайларда)]
    [. Есеп берудің соңғы күні: ]
    strong(if "day" in one { one.day.kk } else if "months" in one [#starts.at(one.after).kk күннен бастап #one.months ай өткенде] else [қызмет қағидалары бойынша])
    if one.every != none [; оған дейін – #periods.at(one.every).kk соңында]
    [.]
    if one.repay_within != none [ Міндеттеме бұзылса, ақшаны қайтару мерзімі – шешімнен бастап #one.repay_within.kk.]
  },
  ru: {
    [#called.applicant.ru исполняет обязательство #named(one.title.ru)]
    if one.is_conditional [ (в случаях, предусмотренных правилами услуги)]
    [. Последний день отчёта: ]
    strong(if "day" in one { one.day.ru } else if "months" in one [через #one.months мес. со дня #starts.at(one.after).ru] else [по правилам услуги])
    if one.every != none [; до этого – в конце #periods.at(one.every).ru]
    [.]
    if one.repay_within != none [ Срок возврата денег при нарушении – #one.repay_within.ru со дня решения.]
  },
)
#let project-clause = (
  kk: [Жоба осы шарттың «Жоба туралы мәліметтер» бөліміне сәйкес іске асырылады.#if pays [ Ондағы сомалар өтініштен алынған; грант тек 1.1-тармақта көрсетілген мөлшерде беріледі. Грант жаппайтын шығыстарды Грант алушы өз есебінен төлейді.]],
  ru: [Проект реализуется согласно разделу «Сведения о проекте» настоящего договора.#if pays [ Суммы в нём взяты из заявления; грант предоставляется только в размере, указанном в пункте 1.1. Расходы, которые не покрывает грант, Грантополучатель несёт за свой счёт.]],
)
#let further-duties(language) = {
  let clauses = (if "typed" in said { (project-clause,) }) + said.obligations.map(obligation)
  for (number, clause) in clauses.enumerate(start: 3) { par[2.#number. #clause.at(language)] }
}

#if "is_sample" in said {
  quoted(both([*Бұл – үлгі. Шарттың мәтіні ойдан шығарылған, ол ресми нысан емес.*], [*Это образец. Текст договора вымышлен, это не официальная форма.*]))
}

#titled([#kind.kk № #said.number], [#kind.ru])
#drawn("kk")

Осы шартты мына тараптар жасасты: #said.parties.map(p => of-party(p, "kk")).join("; ").

== 1. Шарттың нысанасы
1.1. #named(said.service.kk) мемлекеттік қызметінің нәтижесі бойынша #if pays [Грант алушыға төменде көрсетілген жобаны іске асыру үшін өтеусіз және қайтарымсыз негізде грант беріледі; Грант алушы оны тек осы мақсатқа жұмсайды.] else [Қызмет алушыға төменде көрсетілген жобаны іске асыру құқығы беріледі.]

#values(
  ([Жоба], said.project),
  ..(if lot != none { (([Лот], lot),) }),
  ..(if pays { (([Гранттың сомасы], said.sum.kk),) }),
  ..(if "adds_to" in said { (([Бұрын берілгені], [Бұл сома № #said.adds_to.cases іс бойынша бұрын шартпен берілген #box(said.adds_to.sum) теңгеге қосымша беріледі; барлығы – #box(said.adds_to.total) теңге]),) }),
  ([Негіздеме], [#said.body.kk отырысының № #said.protocol хаттамасы]),
)

#if pays [
== 2. Гранттың берілуі және тараптардың міндеттері
2.1. Гранттың сомасы осы шарт күшіне енгеннен кейін Грант алушының осы шартта көрсетілген банктік шотына аударылады.

2.2. Грант алушы жобаны іске асырады, шығыстарды растайтын құжаттарды сақтайды, оларды шарттың басқа тараптарының сұрауы бойынша ұсынады және мақсатынан тыс жұмсалған соманы қайтарады.
] else [
== 2. Тараптардың міндеттері
2.1. Қызмет беруші осы шарт күшіне енгеннен кейін жобаны іске асыруға мүмкіндік береді. Осы шарт бойынша ақша төленбейді.

2.2. Қызмет алушы жобаны өз өтінішіне сәйкес іске асырады және шарттың басқа тараптарының сұрауы бойынша ол туралы есеп береді.
]

#further-duties("kk")

== 3. Қорытынды ережелер
3.1. Дауларды тараптар келіссөздермен, ал келісім болмаса, Қазақстан Республикасының заңнамасында белгіленген тәртіппен шешеді.

3.2. Осы шарт тараптардың соңғысы қол қойған сәттен бастап күшіне енеді. Ол мемлекеттік және орыс тілдерінде жасалды, екі мәтіннің заңдық күші бірдей.

#if "terms_pages" in said [3.3. Қоса берілген үлгілік талаптар (бет саны: #said.terms_pages) осы шарттың ажырамас бөлігі болып табылады.]

#v(0.8em)
#line(length: 100%, stroke: 0.4pt + faint)
#set text(lang: "ru")

#titled([#kind.ru № #said.number], [])
#drawn("ru")

Настоящий договор заключили: #said.parties.map(p => of-party(p, "ru")).join("; ").

== 1. Предмет договора
1.1. По результату государственной услуги #named(said.service.ru) #if pays [Грантополучателю на безвозмездной и безвозвратной основе предоставляется грант на реализацию указанного ниже проекта; Грантополучатель расходует его только на эту цель.] else [Услугополучателю предоставляется право реализовать указанный ниже проект.]

#values(
  ([Проект], said.project),
  ..(if lot != none { (([Лот], lot),) }),
  ..(if pays { (([Сумма гранта], said.sum.ru),) }),
  ..(if "adds_to" in said { (([Выдано ранее], [Эта сумма дополняет #box(said.adds_to.sum) тенге, ранее предоставленных по договору в деле № #said.adds_to.cases;; всего – #box(said.adds_to.total) тенге]),) }),
  ([Основание], [Протокол № #said.protocol: #said.body.ru]),
)

#if pays [
== 2. Предоставление гранта и обязанности сторон
2.1. Сумма гранта перечисляется на банковский счёт Грантополучателя, указанный в настоящем договоре, после вступления договора в силу.

2.2. Грантополучатель реализует проект, хранит документы, подтверждающие расходы, представляет их по запросу других сторон договора и возвращает сумму, израсходованную не по назначению.
] else [
== 2. Обязанности сторон
2.1. После вступления договора в силу Услугодатель обеспечивает возможность реализовать проект. Деньги по настоящему договору не выплачиваются.

2.2. Услугополучатель реализует проект в соответствии со своим заявлением и отчитывается о нём по запросу других сторон договора.
]

#further-duties("ru")

== 3. Заключительные положения
3.1. Споры стороны разрешают переговорами, а при недостижении согласия – в порядке, установленном законодательством Республики Казахстан.

3.2. Настоящий договор вступает в силу с момента подписания последней из сторон. Он составлен на государственном и русском языках, оба текста имеют одинаковую юридическую силу.

#if "terms_pages" in said [3.3. Приложенные типовые условия (страниц: #said.terms_pages) являются неотъемлемой частью настоящего договора.]

#set text(lang: "kk")
#if "typed" in said {
  part([Жоба туралы мәліметтер], [Сведения о проекте])
  typed-answers(said.typed)
  if said.totals.len() > 0 { values(width: 1.6fr, ..said.totals.values().map(one => (pair(one.title), one.value.kk))) }
}
#block(breakable: false)[
  #part([Тараптардың деректемелері мен қолдары], [Реквизиты и подписи сторон])
  #table(columns: (1fr,) * said.parties.len(), align: left,
    columns-of(..said.parties.map(p => (called.at(p.party).kk, called.at(p.party).ru))),
    ..said.parties.map(p => [
      #set par(justify: false)
      #if type(p.name) == dictionary { pair((kk: strong(p.name.kk), ru: p.name.ru)) } else { strong(name-of(p, "kk")) }
      #set text(size: 9pt)
      \ #if p.number == none [БСН / БИН #blank] else { p.number.kk }
      \ #if p.address == none and p.contact == none { blank } else if p.address != none { p.address } else { p.contact }
      #if pays [\ ЖСК / ИИК #if p.account == none { blank } else { p.account }]
    ]),
    ..said.parties.map(p => [
      #set par(justify: false)
      #text(size: 9pt, pair(post(p.signs.role)))
      #v(9mm)
      #line(length: 100%, stroke: 0.5pt)
      #if p.signs.name != none { strong(p.signs.name) }
    ]),
  )
]
