// assumed: the complainant must be told the result (Law on State Services, article 25); no act prints a form.
#import "house.typ": *
#show: paper.with("Шағым бойынша хабарлама · Уведомление по жалобе № " + said.number, size: 10.5pt)
#set par(justify: false)

#letterhead()
#addressed()
#titled([Шағымды қарау нәтижесі туралы хабарлама], [Уведомление о результате рассмотрения жалобы])
#block(stroke: 0.8pt, inset: 3mm, width: 100%, align(center, text(size: 13pt, strong(pair(said.title)))))
#values(width: 50mm,
  (both([Мемлекеттік қызмет], [Государственная услуга]), pair(said.service)),
  (claim-label, [№ #said.application]),
  (both([Шағым мәні], [Предмет жалобы]), pair(said.about)),
  (both([Шағым келіп түсті], [Жалоба поступила]), pair(said.received)),
  (both([Кім шешті], [Кто решил]), pair(said.decider)),
)

#if said.reasons != none [
  #caption([Себептері], [Причины])
  #quoted(said.reasons)
]

#caption([Әрі қарай не болады], [Что дальше])
#said.next_step.kk

#ru(said.next_step.ru)

#signers(said.signers)
