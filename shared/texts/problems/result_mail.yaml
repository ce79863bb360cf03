no-mail-server:
  title: {kk: Бұл портал электрондық хат жібермейді, ru: Этот портал не отправляет электронные письма, en: This portal sends no e-mail}
  fix: {kk: Нәтижені жеке кабинеттен немесе кеңседен алыңыз., ru: Получите результат в личном кабинете или в канцелярии., en: Get the result in the cabinet or at the office.}
applicant-has-no-email:
  title: {kk: Өтініш берушінің эл. поштасы белгісіз, ru: Адрес эл. почты заявителя неизвестен, en: The applicant's e-mail address is not known}
  fix:
    kk: Мекенжайды есептік жазба бетінде көрсетіңіз. Іс аяқталғанша оны кеңсе де тіркеуге қоса алады.
    ru: Укажите адрес на странице учётной записи. Пока дело не завершено, его может внести и канцелярия.
    en: Enter an address on the account's page. While the case is running, a clerk can also add it to the registration.
no-result-to-mail:
  title: {kk: Бұл істе жіберетін нәтиже жоқ, ru: "В этом деле нет результата, который можно отправить", en: This case has no result to send}
  detail: {kk: Іс нәтижесіз аяқталған немесе шешімнің күші жойылған., ru: Дело завершено без результата или решение отменено., en: "The case ended without a result, or its decision was cancelled."}
  fix: {kk: "Жаңа іс ашылған болса, нәтижені сол істе сұраңыз.", ru: "Если заведено новое дело, запросите результат в нём.", en: "If there is a new case, ask for the result there."}
result-mailed-too-often:
  title: {kk: Нәтижені енді эл. поштаға жіберуге болмайды, ru: Результат больше нельзя отправить на эл. почту, en: The result cannot be e-mailed again}
  detail: {kk: "Бір істегі жіберу шегі: {times}.", ru: "Предел отправок по одному делу: {times}.", en: "The limit for one case is {times} e-mails."}
  fix: {kk: Нәтижені жеке кабинеттен немесе кеңседен алыңыз., ru: Получите результат в личном кабинете или в канцелярии., en: Get the result in the cabinet or at the office.}
