// assumed: acts let an office ask other bodies for information, and print no form for the request.
#import "house.typ": *
#show: paper.with("Сұрау салу · Запрос № " + said.number)

#letterhead()
#grid(columns: (1fr, 78mm), [#pair(said.day) \ № #said.number], par(justify: false, strong(said.to)))
#v(0.5em)
#titled([Мәліметтер ұсыну туралы сұрау салу], [Запрос о предоставлении сведений])

Төменде көрсетілген #claim.object-kk қарау үшін мына мәліметтерді ұсынуыңызды сұраймыз.

#ru[Для рассмотрения указанного ниже #claim.of-ru просим предоставить следующие сведения.]

#quoted(said.asked)

#let adopted = (kk: said.act.adopted + " № " + said.act.number, ru: "от " + said.act.adopted + " № " + said.act.number)
#let cited(language) = said.act.at(language) + " (" + adopted.at(language) + ")" + if said.paragraph != none { ", " + said.paragraph.at(language) }
#values(
  (both([Өтініш беруші], [Заявитель]), [#said.applicant.name #linebreak() #said.applicant.number.kk.split(" ").first() / #said.applicant.number.ru]),
  (claim-label, both([#said.received.kk № #said.application], [№ #said.application #said.received.ru])),
  (both([Мемлекеттік қызмет], [Государственная услуга]), pair(said.service)),
)
#caption([Сұрау салудың негізі], [Основание запроса])
#par(justify: false, both(cited("kk"), cited("ru")))

#v(0.4em)
#both([Жауапта осы сұрау салудың нөмірін көрсетуіңізді сұраймыз.], [В ответе просим сослаться на номер этого запроса.])

#signers(said.signers)
