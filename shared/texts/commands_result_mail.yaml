commands:
  mail-result:
    title: {kk: "Нәтижені эл. поштаға жіберу", ru: "Прислать результат на эл. почту", en: "Send the result by e-mail"}
    effect:
      kk: Өтініш берушінің сұрауы бойынша қол қойылған нәтиже, бас тарту болса да, хабарламалар келетін мекенжайға PDF файл болып жіберіледі. Іс аяқталғанда, ал аяқталған болса, бірден жіберіледі. Көлемі 2 МБ-тан асса, хатқа тіркелмейді. Файлда дербес деректер бар, оны сол поштаға кіре алатын кез келген адам оқи алады.
      ru: По просьбе заявителя подписанный результат, в том числе отказ, придёт файлом PDF на адрес для уведомлений. Письмо уйдёт, когда дело завершится, а если оно завершено – сразу. Результат больше 2 МБ не вкладывается. В файле есть персональные данные, их прочтёт любой, у кого есть доступ к этой почте.
      en: At the applicant's request, the signed result, even a refusal, goes as a PDF to the address that gets the notices. It is sent when the case ends, or at once if it has ended. A result over 2 MB is not attached. The file holds personal data, which anybody with access to that mailbox can read.
    fields:
      recipient: {title: {kk: "Хат жіберілетін мекенжай", ru: "Адрес для письма", en: "The e-mail goes to"}}
  stop-mailing-result:
    title: {kk: "Нәтижені эл. поштаға жібермеу", ru: "Не присылать результат на эл. почту", en: "Do not send the result by e-mail"}
    effect:
      kk: Нәтиже хатқа тіркелмейді. Іс туралы хабарламалар бұрынғыдай келе береді.
      ru: Результат не будет вложен в письмо. Уведомления по делу будут приходить как прежде.
      en: The result will not be attached to an e-mail. Notices about the case will come as before.
