# Whose turn it is in a case. Each of the applicant's actions has a text on how to do it.
lead: {kk: "Келесі қадам: {title}.", ru: "Следующий шаг: {title}.", en: "Next step: {title}."}
due: {kk: "Соңғы мерзімі: {day}, {time}.", ru: "Последний срок: {day}, {time}.", en: "The deadline is {day}, {time}."}
within:
  kk: "Мерзімі: хатты алған күннен бастап {term}. Ол мына уақыттан ерте бітпейді: {day}, {time}."
  ru: "Срок: {term} со дня получения письма. Он закончится не раньше {day}, {time}."
  en: "You have {term} from the day on which you receive this letter. That time does not end before {day}, {time}."
counted-from-delivery:
  kk: Хабарлама сізге кеш жетсе, мерзім алған күннен есептеледі.
  ru: Если уведомление дошло до вас с опозданием, срок считают со дня получения.
  en: If the notice reached you late, the time is counted from that day.
contract-sum:
  kk: "Шарт сомасы: {sum} теңге. Банк шотыңыздың деректемелері (ЖСК, БСК) керек болады."
  ru: "Сумма договора: {sum} тенге. Понадобятся реквизиты вашего банковского счёта (ИИК, БИК)."
  en: "The contract is for {sum} tenge. You will need the details of your bank account (IBAN, BIC)."
object: {kk: "Келіспесеңіз, қарсылық білдіріңіз", ru: "Возразите, если не согласны", en: Object if you disagree}
object-how: &cabinet-or-counter
  kk: Мұны жеке кабинетте немесе құжат қабылдайтын кеңседе жасауға болады.
  ru: Это можно сделать в личном кабинете или в канцелярии, где принимают документы.
  en: You can do this in your personal cabinet or at the office's counter.
correct-documents: {kk: Құжаттарды түзетіңіз, ru: Исправьте документы, en: Correct the documents}
correct-documents-how: *cabinet-or-counter
bring-documents: {kk: Құжаттарды тапсырыңыз, ru: Представьте документы, en: Hand in the documents}
bring-documents-how: *cabinet-or-counter
replace-document: {kk: Құжатты қайта жіберіңіз, ru: Пришлите документ ещё раз, en: Send a document again}
replace-document-how: *cabinet-or-counter
answer-expert: {kk: Сарапшының сұрағына жауап беріңіз, ru: Ответьте на вопрос эксперта, en: Answer the expert's question}
answer-expert-how:
  kk: Жауап жеке кабинетте жазылады. Кабинетіңіз болмаса, кеңсе кіру кодын береді.
  ru: Ответ пишут в личном кабинете. Если его нет, канцелярия выдаст код для входа.
  en: Answer in your personal cabinet. If you have none, the counter gives you a code to log in.
sign-contract: {kk: Шартқа қол қойыңыз, ru: Подпишите договор, en: Sign the contract}
sign-contract-how:
  kk: Шартқа жеке кабинетте, ал өтініш қағазда берілсе, мекеменің кеңсесінде де қол қоюға болады.
  ru: Договор подписывают в личном кабинете, а если заявление подано на бумаге, то и в канцелярии учреждения.
  en: You can sign the contract in your personal cabinet or, if you applied on paper, at the office's chancellery.
give-account: {kk: Ақшаны қайда жіберу керегін хабарлаңыз, ru: "Сообщите, куда отправить деньги", en: Tell us where to send the money}
give-account-how:
  kk: Мекемеге келіп, шотыңызды хабарлаңыз немесе растаңыз.
  ru: Обратитесь в учреждение, чтобы указать или подтвердить счёт.
  en: Contact the office to give or confirm your account.
repay: {kk: "Талап етілген соманы қайтарыңыз", ru: "Верните потребованную сумму", en: "Return the demanded sum"}
repay-how: &transfer {kk: "Ақшаны мекеменің шотына аударыңыз.", ru: "Переведите деньги на счёт учреждения.", en: "Transfer the money to the office's account."}
return-money: {kk: "Есеп бойынша ақшаны қайтарыңыз", ru: "Верните деньги по отчёту", en: "Return the money by your report"}
return-money-how: *transfer
report: {kk: "Есеп тапсырыңыз", ru: "Сдайте отчёт", en: "Hand in the report"}
report-how: *cabinet-or-counter
decide: {kk: Шешім күтілуде, ru: Ожидается решение, en: A decision is awaited}
answer: {kk: Жауап күтілуде, ru: Ожидается ответ, en: An answer is awaited}
countersign: {kk: Басқа тараптардың қолы күтілуде, ru: Ожидаются подписи других сторон, en: The other parties' signatures are awaited}
answer-complaint: {kk: Шағымға жауап күтілуде, ru: Ожидается ответ на жалобу, en: The answer to the complaint is awaited}
pay: {kk: Төлем күтілуде, ru: Ожидается выплата, en: A payment is awaited}
give-goods: {kk: Заттай көмек күтілуде, ru: Ожидается выдача помощи, en: The goods are awaited}
review-report: {kk: "Есеп тексерілуде", ru: "Отчёт на проверке", en: "The report is being checked"}
paid: {kk: Төленді, ru: Выплачено, en: Paid}
sent: {kk: Ақша төлеуге жіберілді, ru: Деньги направлены на выплату, en: The money was sent for payment}
goods-given: {kk: Көмек берілді, ru: Помощь выдана, en: The goods were handed over}
closed: {kk: "Грант жабылды", ru: "Грант закрыт", en: "The grant is closed"}
