# The delivery of notices: on a case, and in the list of those to hand over.
hand-over: {kk: "Тапсыру керек", ru: "Вручить", en: "To hand over"}
hand-over-how: {kk: "Бұл хабарламалар ешкімге жеткен жоқ. Өтініш берушінің мерзімі тапсырылған күннен басталады.", ru: "Эти уведомления ни до кого не дошли. Срок заявителя пойдёт со дня вручения.", en: "These notices have reached nobody. The applicant's time runs from the day of delivery."}
hand-over-none: {kk: "Тапсыратын хабарлама жоқ.", ru: "Вручать сейчас нечего.", en: "There is nothing to hand over."}
hand-over-not-printed: {kk: "Мына құжаттарды дайындау мүмкін болмады", ru: "Эти документы не удалось подготовить", en: "These papers could not be prepared"}
hand-over-print-others: {kk: "Қалғанын басып шығару ({0})", ru: "Напечатать остальные ({0})", en: "Print the others ({0})"}
hand-over-print-all: {kk: "Бәрін басып шығару ({0})", ru: "Напечатать все ({0})", en: "Print all ({0})"}
hand-over-notice: {kk: "Хабарлама", ru: "Уведомление", en: "Notice"}
hand-over-way: {kk: "Қалай тапсырылды", ru: "Как вручено", en: "How it was delivered"}
hand-over-day: {kk: "Күні", ru: "День", en: "Day"}
hand-over-note: {kk: "Ескертпе", ru: "Примечание", en: "Note"}
hand-over-not-yet: {kk: "Әлі тапсырылмаған", ru: "Ещё не вручено", en: "Not yet"}
hand-over-save: {kk: "Тапсыруды жазу", ru: "Записать вручение", en: "Record the hand-overs"}
hand-over-saved: {kk: "Сақталған жазбалар: {0}", ru: "Сохранено записей: {0}", en: "Records saved: {0}"}
hand-over-not-saved: {kk: "Мына жолдар сақталмады", ru: "Эти строки не сохранены", en: "These rows were not saved"}
hand-over-incomplete: {kk: "Хабарламаның қалай және қай күні тапсырылғанын көрсетіңіз", ru: "Укажите, как и в какой день вручено уведомление", en: "Say how and on which day the notice was delivered"}
delivery-record: {kk: "Хабарламаларды жеткізу", ru: "Доставка уведомлений", en: "Delivery of notices"}
delivery-early-how:
  kk: "Басшы шешімнің күшін жояды (қажет болса, өтініш берушінің шағымы бойынша) немесе оның неге күшінде қалатынын жазады."
  ru: "Руководитель отменяет решение (если нужно, по жалобе заявителя) либо записывает, почему оно остаётся в силе."
  en: "The head cancels the decision, on the applicant's complaint if need be, or records why it stands."
delivery-early-kept: {kk: "Мерзімінен бұрын қабылданған шешім күшінде қалдырылды", ru: "Преждевременное решение оставлено в силе", en: "The early decision stands"}
delivery-missing: {kk: "{0}: өтініш берушіге жеткен жоқ.", ru: "{0}: заявителю не вручено.", en: "{0}: it has not reached the applicant."}
delivery-state-sending: {kk: "Жіберілуде", ru: "Отправляется", en: "Being sent"}
delivery-state-to-hand-over: {kk: "Тапсырылмаған", ru: "Не вручено", en: "Not delivered"}
delivery-state-not-recorded: {kk: "Тапсыру жазылмаған", ru: "Вручение не записано", en: "No delivery is recorded"}
delivery-email-no-address: {kk: "электрондық поштасы жоқ", ru: "нет электронной почты", en: "no e-mail address"}
delivery-email-failed: {kk: "электрондық хат жетпеді", ru: "электронное письмо не дошло", en: "the e-mail failed"}
delivery-sms-accepted: {kk: "SMS жеткені расталмады", ru: "доставка SMS не подтверждена", en: "the SMS is unconfirmed"}
delivery-sms-failed: {kk: "SMS жетпеді", ru: "SMS не дошло", en: "the SMS failed"}
delivery-demo-sms: {kk: "SMS мәтіні (демо оны жібермейді)", ru: "Текст SMS (демонстрация его не отправляет)", en: "The SMS text (a demo does not send it)"}
hearing-undelivered: {kk: "Алдын ала шешім әлі тапсырылмаған. Қарсылық мерзімі басталған жоқ.", ru: "Предварительное решение ещё не вручено. Срок возражений не начался.", en: "The announcement has not been delivered. The time to object has not begun."}
item-waits-for-delivery: {kk: "Тапсырылмаған", ru: "Не вручено", en: "Not delivered"}
hearings-are-over: {kk: "Қарсылық мерзімдері өтті. Хаттама күшіне ене алады.", ru: "Сроки возражений прошли. Протокол может вступить в силу.", en: "The time to object is over. The protocol can become final."}
your-turn: {kk: "Сіздің кезегіңіз", ru: "Нужно ваше действие", en: "Your turn"}
hearing-decided-undelivered: {kk: "Шешім қабылданды. Алдын ала шешімнің тапсырылғаны жазылмаған.", ru: "Решение принято. Вручение предварительного решения не записано.", en: "The decision was made. No delivery of its announcement is recorded."}
delivery-sms-no-address: {kk: "SMS үшін нөмірі жоқ", ru: "нет номера для SMS", en: "no number for an SMS"}
hand-over-gone: {kk: "Бұл хабарламаны енді тапсырудың қажеті жоқ", ru: "Это уведомление больше не нужно вручать", en: "This notice no longer needs handing over"}
hand-over-due: {kk: "Бүгін тапсырылса, мерзімі: {0}", ru: "Если вручить сегодня, срок: {0}", en: "If delivered today, due {0}"}
hand-over-rest: {kk: "Қалған жолдардың бәрі", ru: "Все остальные строки", en: "All other rows"}
hand-over-left: {kk: "Төмендегі хабарламалар әлі тапсырылған жоқ.", ru: "Уведомления ниже ещё не вручены.", en: "The notices below still have to be handed over."}
delivery-due: {kk: "Өтініш берушінің мерзімі: {0}", ru: "Срок заявителя: {0}", en: "The applicant's deadline: {0}"}
