// assumed: no act prints this form, and its wording rests on our summary of article 84 of the Code.
#import "house.typ": *
#show: paper.with("Күшін жою туралы шешім · Решение об отмене № " + said.application, size: 10pt)

#letterhead()
#addressed()
#titled([Берілгеннің күшін жою туралы шешім], [Решение об отмене назначенного])

Сіздің #said.received.kk № #said.application #claim.your-kk бойынша #named(said.service.kk) мемлекеттік қызметі аясында берілгеннің күші жойылды. *Бұдан былай ештеңе төленбейді, төленгені қайтарылуға тиіс.* Күшін жою ниеті туралы хабарланған күн: #said.announced.kk.

#ru[Назначенное по вашему заявлению № #said.application #said.received.ru на государственную услугу #named(said.service.ru) отменено. *Выплат больше не будет, а выплаченное подлежит возврату.* О намерении отменить объявлено #said.announced.ru.]

#caption([Негізі], [Основание])
#quoted(both([Құжаттар көрінеу жалған болған (#said.law.kk).], [Документы были заведомо ложными (#said.law.ru).]))

#caption([Себептері], [Причины])
#quoted(said.reasons)
#how-to-repay()
#objections()

#closing()
