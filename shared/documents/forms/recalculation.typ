// assumed: no act prints this form.
#import "house.typ": *
#show: paper.with("Қайта есептеу туралы шешім · Решение о перерасчёте № " + said.application, size: 10pt)

#letterhead()
#addressed()
#titled([Көмекті қайта есептеу туралы шешім], [Решение о перерасчёте помощи])

Сіздің #said.received.kk № #said.application #claim.your-kk бойынша тағайындалған көмек қайта есептелді. Жетпеген сома қосымша төленеді, артық төленгені қайтарылуға тиіс.

#ru[Помощь, назначенная по вашему заявлению № #said.application #said.received.ru, пересчитана. Недостающая сумма будет доплачена, а излишне выплаченная подлежит возврату.]

#values(
  (both([Көмек түрі], [Вид помощи]), pair(said.gives.what)),
  (both([Қай айдан бастап], [С какого месяца]), pair(said.since)),
  ..(if "household" in said { ((both([Отбасының басқа мүшелері], [Другие члены семьи]), said.household.join(linebreak())),) }),
  (both([Мөлшері], [Размер]), pair(said.gives.sum)),
  ..(if "owed" in said { ((both([Қайтарылуға тиіс, теңге], [Подлежит возврату, тенге]), said.owed),) }))
#how-to-repay()

#caption([Себептері], [Причины])
#quoted(said.reasons)
#objections()

#closing()
#calculation()
