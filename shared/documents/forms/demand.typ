// assumed: no act prints this form.
#import "house.typ": *
#show: paper.with("Талап қою туралы шешім · Решение о требовании № " + said.application, size: 10pt)

#letterhead()
#addressed()
#titled([Талап қою туралы шешім], [Решение о требовании])

Сіздің #said.received.kk № #said.application #claim.your-kk бойынша #named(said.service.kk) мемлекеттік қызметі аясында *сізге төмендегі талап қойылады.* Бұл ниет туралы хабарланған күн: #said.announced.kk.

#ru[#claim.on-your-ru № #said.application #said.received.ru на государственную услугу #named(said.service.ru) *вам предъявляется следующее требование.* О намерении объявлено #said.announced.ru.]

#demanded(said.demand, if "repay_within" in said {
  (both([Қайтару мерзімі], [Срок возврата]), both(
    [алған күннен бастап #said.repay_within.kk\; шыққан күні алсаңыз – #said.repay_by.kk],
    [#said.repay_within.ru со дня получения; если получено в день вынесения – до #said.repay_by.ru включительно]))
} else {
  (both([Қайтарудың соңғы күні], [Последний день возврата]), pair(said.repay_by))
})
#how-to-repay()
#caption([Себептері], [Причины])
#quoted(said.reasons)
#objections()
#closing()
