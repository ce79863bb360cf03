// assumed: a complaint must be registered and its receipt confirmed (Law on State Services, article 25); no act prints a form.
#import "house.typ": *
#show: paper.with("Шағым қолхаты · Расписка о приёме жалобы № " + said.number, size: 10pt)
#set par(justify: false)

#letterhead()
#titled([Шағымның қабылданғаны туралы қолхат № #said.number], [Расписка о приёме жалобы])
#values(width: 50mm,
  (both([Шағым беруші], [Заявитель]), [#said.applicant.name, #said.applicant.number.kk]),
  ..if said.at("representative", default: none) != none { ((both([Шағымды берген өкілі], [Жалобу подал представитель]), said.representative),) },
  (both([Мемлекеттік қызмет], [Государственная услуга]), pair(said.service)),
  (claim-label, [№ #said.application]),
  (both([Шағым мәні], [Предмет жалобы]), pair(said.about)),
  (both([Қабылданды], [Принята]), pair(said.received)),
  ..if said.registered != said.received { ((both([Тіркелді], [Зарегистрирована]), pair(said.registered)),) },
  ..if said.files > 0 { ((both([Қоса берілген файлдар], [Приложено файлов]), str(said.files)),) },
)

#part([Әрі қарай не болады], [Что будет дальше])
#table(columns: (1fr, 62mm), align: left,
  columns-of(([Не істеледі], [Что делается]), ([Соңғы мерзімі], [Не позднее])),
  both([Шағымды қанағаттандырамыз немесе іспен бірге жоғары тұрған органға жібереміз], [Удовлетворим жалобу или направим её вместе с делом в вышестоящий орган]),
  strong(pair(said.pass_on_by)),
  both([Шағымға жауап беріледі. Мерзім ұзартылса, сізге хабарлаймыз], [На жалобу дадут ответ. Если срок продлят, мы вам сообщим]),
  strong(pair(said.answer_by)))

#both([Шағым бергеннен сіздің жағдайыңыз нашарламайды.], [Из-за жалобы ваше положение не ухудшится.])

#if said.halts_debt { both([Шағым қаралып жатқанда ақшаны қайтару талап етілмейді.], [Пока жалоба рассматривается, возвращать деньги не требуется.]) }

#if said.late {
  both([Шағым мерзімі өткен соң берілді, бірақ қабылданды. Оны қарау-қарамауды шағымды қарайтын орган шешеді.],
    [Жалоба подана после срока, но принята. Рассматривать ли её, решит орган, которому она адресована.])
}

#if said.text != none [
  #caption([Шағым мәтіні], [Текст жалобы])
  #quoted(said.text)
]

#if said.signers.len() > 0 { signers(said.signers) } else {
  both([Шағым портал арқылы берілді, оны жүйе тіркеді.], [Жалоба подана через портал и зарегистрирована системой.])
}
