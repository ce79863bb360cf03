// assumed: the Standard asks for a reasoned answer and lists its grounds; no act prints its form.
#import "house.typ": *
#show: paper.with("Бас тарту туралы дәлелді жауап · Мотивированный отказ № " + said.application, size: 10pt)

#letterhead()
#addressed()
#titled([Мемлекеттік қызметті көрсетуден бас тарту туралы дәлелді жауап], [Мотивированный ответ об отказе в оказании государственной услуги])

Сіздің #said.received.kk № #said.application #claim.your-kk #named(said.service.kk) мемлекеттік қызметі бойынша қаралды. Сізге қызмет көрсетуден бас тартылды.

#ru[#claim.your-ru № #said.application #said.received.ru на государственную услугу #named(said.service.ru) #claim.considered-ru;. В оказании услуги вам отказано.]

#if said.ground != none [
  #caption([Негізі], [Основание])
  #quoted(pair(said.ground))
]

#caption([Себептері], [Причины])
#quoted(said.reasons)
#departure()
#objections()

#closing()
#calculation()
