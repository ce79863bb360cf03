commands:
  notify:
    evidence: [merits]
    title: {kk: "Өтініш берушіге хабарлау", ru: "Сообщить заявителю решение", en: "Notify the applicant of the decision"}
    effect:
      kk: Хабарламада сіздің аты-жөніңіз бен қолыңыз болады, оның күні іске жазылады. Ол өтініш берушіге басқа жолмен жетпесе, қағазды тапсыру керек.
      ru: В уведомлении будут ваше имя и подпись, его день запишется в дело. Если иначе оно до заявителя не дойдёт, бумагу нужно вручить.
      en: The notice carries your name and signature, and its date is recorded in the case. If nothing else reaches the applicant, the paper must be handed over.
    done: {kk: "Шешім туралы хабарлау жазылды", ru: "Уведомление о решении записано", en: "The notice of the decision is recorded"}
    fields:
      outcome: {title: {kk: "Не хабарланады", ru: "О чём сообщаем", en: "What is announced"}}
  mail-result:
    title: {kk: "Нәтижені электрондық поштаға жіберу", ru: "Прислать результат на электронную почту", en: "Send the result by e-mail"}
    effect:
      kk: Өтініш берушінің сұрауы бойынша қол қойылған нәтиже, бас тарту болса да, хабарламалар келетін мекенжайға PDF файл болып жіберіледі. Іс аяқталғанда, ал аяқталған болса, бірден жіберіледі. Көлемі 2 МБ-тан асса, хатқа тіркелмейді. Файлда дербес деректер бар, оны сол поштаға кіре алатын кез келген адам оқи алады.
      ru: По просьбе заявителя подписанный результат, в том числе отказ, придёт файлом PDF на адрес для уведомлений. Письмо уйдёт, когда дело завершится, а если оно завершено – сразу. Результат больше 2 МБ не вкладывается. В файле есть персональные данные, их прочтёт любой, у кого есть доступ к этой почте.
      en: At the applicant's request, the signed result, even a refusal, goes as a PDF to the address that gets the notices. It is sent when the case ends, or at once if it has ended. A result over 2 MB is not attached. The file holds personal data, which anybody with access to that mailbox can read.
    done: {kk: "Нәтиже электрондық поштаға жіберіледі", ru: "Результат придёт на электронную почту", en: "The result will be sent by e-mail"}
    fields:
      recipient: {title: {kk: "Хат жіберілетін мекенжай", ru: "Адрес для письма", en: "The e-mail goes to"}}
  stop-mailing-result:
    title: {kk: "Нәтижені электрондық поштаға жібермеу", ru: "Не присылать результат на электронную почту", en: "Do not send the result by e-mail"}
    effect:
      kk: Нәтиже хатқа тіркелмейді. Іс туралы хабарламалар бұрынғыдай келе береді.
      ru: Результат не будет вложен в письмо. Уведомления по делу будут приходить как прежде.
      en: The result will not be attached to an e-mail. Notices about the case will come as before.
    done: {kk: "Нәтиже электрондық поштаға жіберілмейді", ru: "Результат не будет отправлен на электронную почту", en: "The result will not be sent by e-mail"}

problems:
  unknown-sms:
    title: {kk: Мұндай SMS жіберілмеген, ru: Такое SMS не отправлялось, en: No such SMS was sent}
    fix:
      kk: Шлюз SMS-пен бірге алған сілтемені пайдаланыңыз.
      ru: Используйте ссылку, которую шлюз получил вместе с SMS.
      en: Use the URL that the gateway received with the SMS.
  no-mail-server:
    title: {kk: Бұл портал электрондық хат жібермейді, ru: Этот портал не отправляет электронные письма, en: This portal sends no e-mail}
    fix: {kk: Нәтижені жеке кабинеттен немесе кеңседен алыңыз., ru: Получите результат в личном кабинете или в канцелярии., en: Get the result in the cabinet or at the office.}
  applicant-has-no-email:
    title: {kk: Өтініш берушінің электрондық поштасы белгісіз, ru: Адрес электронной почты заявителя неизвестен, en: The applicant's e-mail address is not known}
    fix:
      kk: Мекенжайды есептік жазба бетінде көрсетіңіз. Іс аяқталғанша оны кеңсе де тіркеуге қоса алады.
      ru: Укажите адрес на странице учётной записи. Пока дело не завершено, его может внести и канцелярия.
      en: Enter an address on the account's page. While the case is running, a clerk can also add it to the registration.
  no-result-to-mail:
    title: {kk: Бұл істе жіберетін нәтиже жоқ, ru: "В этом деле нет результата, который можно отправить", en: This case has no result to send}
    detail: {kk: Іс нәтижесіз аяқталған немесе шешімнің күші жойылған., ru: Дело завершено без результата или решение отменено., en: "The case ended without a result, or its decision was cancelled."}
    fix: {kk: "Жаңа іс ашылған болса, нәтижені сол істе сұраңыз.", ru: "Если заведено новое дело, запросите результат в нём.", en: "If there is a new case, ask for the result there."}
  result-mailed-too-often:
    title: {kk: Нәтижені енді электрондық поштаға жіберуге болмайды, ru: Результат больше нельзя отправить на электронную почту, en: The result cannot be e-mailed again}
    detail: {kk: "Бір істегі жіберу шегі: {times}.", ru: "Предел отправок по одному делу: {times}.", en: "The limit for one case is {times} e-mails."}
    fix: {kk: Нәтижені жеке кабинеттен немесе кеңседен алыңыз., ru: Получите результат в личном кабинете или в канцелярии., en: Get the result in the cabinet or at the office.}
