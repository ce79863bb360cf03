// assumed: article 73 of the Code requires that the applicant learns the preliminary decision; no act prints its form.
#import "house.typ": *
#show: paper.with("Алдын ала шешім · Предварительное решение № " + said.application, size: 10.5pt)

#letterhead()
#addressed()
#titled([Бас тарту туралы алдын ала шешім], [Предварительное решение об отказе])

Сіздің #said.received.kk № #said.application #claim.your-kk #named(said.service.kk) мемлекеттік қызметі бойынша қаралды. Біз сізге бас тартуды жоспарлап отырмыз. *Бұл түпкілікті шешім емес: сіз қарсылық білдіре аласыз.*

#ru[#claim.your-ru № #said.application #said.received.ru на государственную услугу #named(said.service.ru) #claim.considered-ru;. Мы намерены вам отказать. *Это не окончательное решение: вы можете возразить.*]

#if said.ground != none [
  #caption([Негізі], [Основание])
  #quoted(pair(said.ground))
]

#caption([Себептері], [Причины])
#quoted(said.reasons)
#departure()

#block(breakable: false, stroke: 0.8pt, inset: 3mm, width: 100%, align(center, text(size: 11.5pt, both(
  [Қарсылық білдірудің соңғы мерзімі: *#said.object_until.kk*], [Последний срок для возражения: *#said.object_until.ru*]))))

#{
  set text(size: 10pt)
  set par(justify: false)
  grid(columns: (1fr, 1fr), column-gutter: 8mm, row-gutter: 0.8em,
    strong[Қалай қарсылық білдіруге болады], strong(ru[Как возразить]),
    [Жеке кабинетте істі ашып, «Қарсылық білдіру» батырмасын басыңыз. Немесе құжат тапсырған жерге келіп, жазбаша не ауызша айтыңыз. Әр қарсылыққа жауап береміз. Осы хатты кеш алсаңыз, бізге айтыңыз: мерзім алған күннен есептеледі.],
    ru[Откройте дело в личном кабинете и нажмите «Возразить». Или придите туда, где подавали документы, и возразите письменно или устно. Мы ответим на каждое возражение. Если это письмо пришло с опозданием, скажите нам: срок считают со дня получения.],
    [Келіссеңіз, ештеңе істеудің қажеті жоқ. Түпкілікті шешімді бөлек аласыз, оған шағым беруге болады.],
    ru[Если вы согласны, ничего делать не нужно. Окончательное решение придёт отдельно, его можно будет обжаловать.],
    small[#said.basis.kk Тыңдау: #said.law.kk.], small(ru[#said.basis.ru Заслушивание: #said.law.ru.]))
}

#closing()
#calculation()
