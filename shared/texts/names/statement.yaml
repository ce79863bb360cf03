# The yearly statement: its figures, the journal's kinds of entries and accounts, and the headings of its workbook.
title: {kk: Жылдық қаржы есебі, ru: Годовой финансовый отчёт, en: Yearly statement}
by-payment-year: {kk: Төлем жылы бойынша, ru: По году выплаты, en: By year of payment}
commitment: {kk: "{payment} жылғы төлемдер, {budget} жылғы есепте", ru: "Выплаты {payment} года, учтены в {budget} году", en: "Payments of {payment}, charged to {budget}"}
budget: {kk: Бюджет, ru: Бюджет, en: Budget}
available: {kk: Бос қалдық, ru: Свободный остаток, en: Available}
unbudgeted: {kk: Бюджеттен тыс тағайындалған, ru: Назначено вне бюджета, en: Granted outside the budget}
earmarked: {kk: Хаттаманы күтуде, ru: Ждёт протокола, en: Earmarked}
committed: {kk: Тағайындалды, ru: Назначено, en: Committed}
sent: {kk: Жіберілді, ru: Отправлено, en: Sent}
paid: {kk: Төленгені расталды, ru: Выплата подтверждена, en: Confirmed as paid}
returned: {kk: Банк қайтарды, ru: Вернул банк, en: Returned}
due: {kk: Әлі жіберілмеген, ru: Ещё не отправлено, en: Not sent yet}
earmarked-change: {kk: Хаттаманы күтіп тұрған соманың өзгерісі, ru: Изменение ждущего протокола, en: Change in the earmarked sum}
due-change: {kk: Жіберілмеген соманың өзгерісі, ru: Изменение неотправленного, en: Change in the unsent sum}
owed-change: {kk: Қарыздың өзгерісі, ru: Изменение долга, en: Change in the debt}
claimed: {kk: Қайтару талап етілді, ru: Предъявлено к возврату, en: Claimed back}
owed: {kk: Алушылардың қарызы, ru: Долг получателей, en: Owed}
repaid: {kk: Алушылар қайтарды, ru: Вернули получатели, en: Repaid}
funding: {kk: Қаржыландыру, ru: Финансирование, en: Funding}
written-off: {kk: "Борыш есептен шығарылды", ru: "Долг списан", en: "Debt written off"}
written_off: {kk: "Есептен шығарылды", ru: "Списано", en: "Written off"}
losses: {kk: "Есептен шығарылған борыштар", ru: "Списанные долги", en: "Losses"}
withholding: {kk: "Борыш төлемнен ұсталды", ru: "Долг удержан из выплаты", en: "A debt was withheld from a payment"}
claims: {kk: Қайтару талаптары, ru: Требования возврата, en: Claims}
entries: {kk: Жазбалар, ru: Проводки, en: Entries}
by-benefit: {kk: Төлем түрлері бойынша, ru: По видам выплат, en: By benefit}
by-month: {kk: Айлар бойынша, ru: По месяцам, en: By month}
total: {kk: Барлығы, ru: Итого, en: Total}
day: {kk: Күні, ru: Дата, en: Day}
month: {kk: Ай, ru: Месяц, en: Month}
kind: {kk: Операция, ru: Операция, en: Operation}
sum: {kk: "Сомасы, теңге", ru: "Сумма, тенге", en: "Sum, tenge"}
from-account: {kk: Қай шоттан, ru: Со счёта, en: From the account}
to-account: {kk: Қай шотқа, ru: На счёт, en: To the account}
benefit: {kk: Төлем түрі, ru: Вид выплаты, en: Benefit}
case: {kk: Іс, ru: Дело, en: Case}
payee: {kk: Алушы, ru: Получатель, en: Payee}
author: {kk: Енгізген, ru: Автор записи, en: Author}
order: {kk: Төлем тапсырмасы, ru: Платёжное поручение, en: Payment order}
reference: {kk: Құжат нөмірі, ru: Номер документа, en: Reference}
reason: {kk: Себебі, ru: Причина, en: Reason}
id: {kk: Жазбаның идентификаторы, ru: Идентификатор проводки, en: Id of the entry}
pay-list-order: {kk: "№ {number} төлем тізімі", ru: "Платёжный список № {number}", en: "Pay list no. {number}"}
contract-order: {kk: "Шарт бойынша № {number} тапсырма", ru: "Поручение № {number} по договору", en: "Order {number} of the contract"}
list-order: {kk: Тізім бойынша төлемдер, ru: Выплаты по списку, en: Payments to the list}
due-how:
  kk: «Әлі жіберілмеген» сомаға алдағы айлар да кіреді, ал «Төлемдер» бетінде бүгінге дейін төленуге тиісі ғана көрсетілген.
  ru: «Ещё не отправлено» включает и будущие месяцы, а страница «Выплаты» показывает только то, что пора выплатить на сегодня.
  en: “Not sent yet” includes the months to come. The page “Payments” shows only what is due by today.
change-how:
  kk: Айдағы минус қалдықтың азайғанын білдіреді, мысалы, бұрын тағайындалған ақша жіберілді немесе қарыз қайтарылды.
  ru: Минус в месяце означает, что остаток уменьшился, например отправили назначенное раньше или вернули долг.
  en: A minus in a month means that the sum fell, for example because an earlier grant was sent or a debt was repaid.
opening-balance: {kk: "Кестеден көшірілген бастапқы қалдық", ru: "Входящий остаток, перенесён из таблицы", en: "Opening balance, taken over from a table"}
treasury: {kk: Қазынашылық, ru: Казначейство, en: The treasury}
unknown-benefit: {kk: "Түрі белгісіз: деректер жойылған", ru: "Вид неизвестен: данные удалены", en: "Unknown benefit: the data was erased"}
behind:
  kk: Кейбір операциялар есепке әлі кірмеген. Біраздан кейін қайта ашыңыз; бұл хабар кетпесе, операторға айтыңыз.
  ru: Часть операций ещё не вошла в отчёт. Откройте его позже; если это сообщение останется, скажите оператору.
  en: Some operations are not in the statement yet. Open it again later, and tell the operator if this message stays.
