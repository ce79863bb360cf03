// assumed: article 73 of the Code requires that the applicant learns the preliminary decision; no act prints its form.
#import "house.typ": *
#show: paper.with("Алдын ала шешім · Предварительное решение № " + said.application, size: 10.5pt)

#let intent = if "reduction" in said {
  (title: ([Көмекті азайту туралы алдын ала шешім], [Предварительное решение об уменьшении помощи]),
    kk: [Біз тағайындалған көмекті азайтуды жоспарлап отырмыз.], ru: [Мы намерены уменьшить назначенную помощь.])
} else if "demand" in said {
  (title: ([Талап қою туралы алдын ала шешім], [Предварительное решение о требовании]),
    kk: [Біз сізге төмендегі талапты қоюды жоспарлап отырмыз.], ru: [Мы намерены предъявить вам следующее требование.])
} else if "revocation" in said {
  (title: ([Берілгеннің күшін жою туралы алдын ала шешім], [Предварительное решение об отмене назначенного]),
    kk: [Біз берілгеннің күшін жоюды жоспарлап отырмыз. Онда төлемдер тоқтайды, ал төленгеннің бәрін қайтаруға тура келеді.],
    ru: [Мы намерены отменить назначенное. Тогда выплаты прекратятся, а всё выплаченное придётся вернуть.])
} else {
  (title: ([Бас тарту туралы алдын ала шешім], [Предварительное решение об отказе]),
    kk: [Біз сізге бас тартуды жоспарлап отырмыз.], ru: [Мы намерены вам отказать.])
}

#letterhead()
#addressed()
#titled(..intent.title)

Сіздің #said.received.kk № #said.application #claim.your-kk #named(said.service.kk) мемлекеттік қызметі бойынша қаралды. #intent.kk *Бұл түпкілікті шешім емес: сіз қарсылық білдіре аласыз.*

#ru[#claim.your-ru № #said.application #said.received.ru на государственную услугу #named(said.service.ru) #claim.considered-ru;. #intent.ru *Это не окончательное решение: вы можете возразить.*]

#if "reduction" in said {
  values(
    (both([Қай айдан бастап], [С какого месяца]), pair(said.reduction.since)),
    (both([Төлемдер мынадай болады], [Выплаты станут такими]), pair(said.reduction.sum)),
    ..(if said.reduction.debt != none { ((both([Қайтаруға тура келеді, теңге], [Придётся вернуть, тенге]), said.reduction.debt),) }))
  if said.reduction.debt != none { withholding() }
} else if "demand" in said {
  demanded(said.demand)
} else if "revocation" in said [
  #if "debt" in said {
    block(both([Осыған дейін жіберілгеннен қайтарылатын ең көп сома: *#said.debt теңге*.], [Из уже отправленного придётся вернуть не более *#said.debt тенге*.]))
  }
  #caption([Негізі], [Основание])
  #quoted(both([Құжаттар көрінеу жалған деп есептейміз (#said.revocation.kk).], [Мы считаем документы заведомо ложными (#said.revocation.ru).]))
] else if said.ground != none [
  #caption([Негізі], [Основание])
  #quoted(pair(said.ground))
]

#caption([Себептері], [Причины])
#quoted(said.reasons)
#departure()

#block(breakable: false, stroke: 0.8pt, inset: 3mm, width: 100%, align(center, if "object_within" in said {
  set par(justify: false)
  text(size: 11.5pt, both(
    [Қарсылық білдіру мерзімі: *алған күннен бастап #said.object_within.kk*], [Срок для возражения: *#said.object_within.ru со дня получения*]))
  block(above: 0.8em, text(size: 9pt, both(
    [Шешімді шыққан күні алсаңыз: #said.object_until.kk.], [Если решение получено в день его вынесения: до #said.object_until.ru.])))
  block(above: 1em, text(size: 9pt)[Алған күні · #ru[День получения]: #box(width: 45mm, line(length: 100%, stroke: 0.5pt))])
} else {
  text(size: 11.5pt, both(
    [Қарсылық білдірудің соңғы мерзімі: *#said.object_until.kk*], [Последний срок для возражения: *#said.object_until.ru*]))
}))

#{
  set text(size: 10pt)
  set par(justify: false)
  let basis = said.at("basis", default: (kk: none, ru: none))
  grid(columns: (1fr, 1fr), column-gutter: 8mm, row-gutter: 0.8em,
    strong[Қалай қарсылық білдіруге болады], strong(ru[Как возразить]),
    [Жеке кабинетте істі ашып, «Қарсылық білдіру» батырмасын басыңыз. Немесе құжат тапсырған жерге келіп, жазбаша не ауызша айтыңыз. Әр қарсылыққа жауап береміз. Осы хатты кеш алсаңыз, бізге айтыңыз.],
    ru[Откройте дело в личном кабинете и нажмите «Возразить». Или придите туда, где подавали документы, и возразите письменно или устно. Мы ответим на каждое возражение. Если это письмо пришло с опозданием, скажите нам.],
    [Келіссеңіз, ештеңе істеудің қажеті жоқ. Түпкілікті шешімді бөлек аласыз, оған шағым беруге болады.],
    ru[Если вы согласны, ничего делать не нужно. Окончательное решение придёт отдельно, его можно будет обжаловать.],
    small[#basis.kk Тыңдау: #said.law.kk.], small(ru[#basis.ru Заслушивание: #said.law.ru.]))
}

#closing()
#calculation()
