# The title and column headings of the pay list.
title: {kk: Төлем тізімі, ru: Платёжный список, en: Pay list}
position: {kk: "№", ru: "№", en: No.}
number: {kk: ЖСН, ru: ИИН, en: IIN}
name: {kk: Аты-жөні, ru: ФИО, en: Name}
bank-account: {kk: Банк шоты, ru: Банковский счёт, en: Bank account}
sum: {kk: "Сомасы, теңге", ru: "Сумма, тенге", en: "Sum, tenge"}
address: {kk: Мекенжайы, ru: Адрес, en: Address}
cash: {kk: Қолма-қол ақшамен, ru: Наличными, en: In cash}
bic: {kk: БСК, ru: БИК, en: BIC}
kbe: {kk: БеК, ru: КБе, en: KBe}
warning: {kk: Ескерту, ru: Предупреждение, en: Warning}
sum-not-to-pay: {kk: "Төленбейтін сома, теңге", ru: "Не к оплате, тенге", en: "Not to pay, tenge"}
stopped: {kk: "ТӨЛЕМЕҢІЗ: төлем тоқтатылған не азайтылған", ru: "НЕ ПЛАТИТЬ: выплата прекращена или уменьшена", en: "DO NOT PAY: the payment is stopped or reduced"}
sent-back: {kk: "ТӨЛЕМЕҢІЗ: қайтарылғаны жазылған", ru: "НЕ ПЛАТИТЬ: записан возврат", en: "DO NOT PAY: its return is recorded"}
account-replaced: {kk: "ТӨЛЕМЕҢІЗ: шот ауыстырылған", ru: "НЕ ПЛАТИТЬ: счёт заменён", en: "DO NOT PAY: the account was replaced"}
taken-by-treasury: {kk: "ТӨЛЕМЕҢІЗ: қазынашылық төлейді", ru: "НЕ ПЛАТИТЬ: платит казначейство", en: "DO NOT PAY: the treasury pays it"}
copy-for-trials: {kk: "ТӨЛЕМЕҢІЗ: жүйенің сынақ көшірмесі", ru: "НЕ ПЛАТИТЬ: пробная копия системы", en: "DO NOT PAY: a copy of the system for trials"}
unknown-bank: {kk: Банк белгісіз, ru: Банк неизвестен, en: Unknown bank}
signature: {kk: "Алған күні, қолы", ru: "Дата получения, подпись", en: "Date received, signature"}
totals-note:
  kk: Төлем саны мен жалпы сома «Қорытынды және кодтар» парағында.
  ru: Число платежей и общая сумма указаны на листе «Итоги и коды».
  en: The count and the total are on the sheet “Totals and codes”.
# The second sheet.
summary: {kk: Қорытынды және кодтар, ru: Итоги и коды, en: Totals and codes}
recipient-bank: {kk: Алушының банкі, ru: Банк получателя, en: Recipient's bank}
count: {kk: Төлем саны, ru: Платежей, en: Payments}
no-account: {kk: Шоты көрсетілмеген, ru: Счёт не указан, en: No account given}
erased: {kk: Дербес деректері жойылған, ru: Персональные данные удалены, en: Personal data erased}
total: {kk: Барлығы, ru: Итого, en: Total}
on-first-sheet: {kk: "Оның ішінде бірінші парақ бойынша төленетіні", ru: "Из них к оплате по первому листу", en: "Of these, to pay from the first sheet"}
not-to-pay: {kk: "«ТӨЛЕМЕҢІЗ» белгісі барлары", ru: "С отметкой «НЕ ПЛАТИТЬ»", en: "Marked “DO NOT PAY”"}
knp-title: {kk: Төлем мақсатының коды (ТМК), ru: Код назначения платежа (КНП), en: Code of the payment's purpose (KNP)}
kbe-title: {kk: "Жеке тұлғаның бенефициар коды (БеК)", ru: "Код бенефициара (КБе) для физических лиц", en: "Beneficiary's code (KBe) of private persons"}
assumed: {kk: "Болжам, тексеріңіз", ru: "Допущение, проверьте", en: "Assumed; check it"}
unknown-bank-note:
  kk: Банк белгісіз болса, БСК-ні алушыдан не Ұлттық Банктің анықтамалығынан біліңіз. Жүйе операторы ол банкті қоса алады.
  ru: Если банк неизвестен, узнайте БИК у получателя или в справочнике Национального Банка. Оператор системы может добавить этот банк.
  en: Where the bank is unknown, ask the recipient for the BIC or look it up in the National Bank's directory. The system's operator can add the bank.
carry-over-note:
  kk: Бұл кесте банктің файлы емес. Бухгалтер төлемдерді банктің не қазынашылықтың нысанына көшіріп, саны мен жалпы сомасын салыстырады.
  ru: Эта таблица не является файлом банка. Бухгалтер переносит платежи в форму банка или казначейства и сверяет их число и общую сумму.
  en: This table is not a bank's own file. An accountant carries the payments over to the form of the bank or the treasury, and compares their count and total.
