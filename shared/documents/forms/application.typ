// assumed: we do not have the official form in the Standard's annex. This one lists what was filled in and attached.
#import "house.typ": *
#show: paper.with("Мемлекеттік қызметке " + claim.kk + " · " + capital(claim.ru) + " на государственную услугу", size: 10pt)

#grid(columns: (1fr, 92mm), [], [
  #set par(justify: false)
  #pair(said.provider)
  #v(2mm)
  #strong(said.applicant.name) \ #said.applicant.number.kk / #said.applicant.number.ru \ #if said.applicant.phone != "" [#said.applicant.phone, ]#said.applicant.contact
])
#titled([Мемлекеттік қызметке #claim.kk], [#capital(claim.ru) на оказание государственной услуги])

Маған #named(said.service.kk) мемлекеттік қызметін көрсетуіңізді сұраймын.

#ru[Прошу оказать мне государственную услугу #named(said.service.ru).]

#values(
  (both([#capital(claim.kk) түрі], [Вид #claim.of-ru]), pair(said.procedure)),
  ..said.answers.map(a => (pair(a.title), if a.text.kk == a.text.ru { a.text.kk } else { pair(a.text) })),
  ..if said.representative != none {
    ((both([Өкілі], [Представитель]), [#said.representative.name#if said.representative.until != none [, #pair(said.representative.until)]
      #if said.representative.at("signs", default: false) [\ #both([Шартқа қол қоя алады], [Вправе подписать договор])]]),)
  },
)
#if "typed" in said { typed-answers(said.typed) }

#part([Қоса берілген құжаттар], [Приложенные документы])
#table(columns: (8mm, 1fr), align: (center, left), ..numbered(said.documents.map(d => (both(d.kk + files-of(d).kk, d.ru + files-of(d).ru),))))

#both([Дербес деректерімді өңдеуге келісемін. Көрсетілген мәліметтер дұрыс.], [Согласен(-на) на обработку персональных данных. Указанные сведения верны.])

// Article 66(4) of the Administrative Procedural Code.
#both(
  [Көрсетілген байланыс деректерінің дұрыстығын және оларға жіберілген хабарлама, оның ішінде SMS, тиісті әрі жеткілікті болып саналатынын растаймын.],
  [Подтверждаю, что указанные контакты верны, а направленное по ним уведомление, в том числе SMS, считается надлежащим и достаточным.],
)
