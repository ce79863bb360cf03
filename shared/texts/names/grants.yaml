# The stages of a call's grants, and the headings of its workbooks.
to-sign: {kk: "Қол қою керек", ru: "Подписать", en: "To sign"}
to-pay: {kk: "Төлеу керек", ru: "Выплатить", en: "To pay"}
to-report: {kk: "Есеп күтіледі", ru: "Ждём отчёт", en: "To report"}
owed: {kk: "Берешек бар", ru: "Есть долг", en: "Owed"}
closed: {kk: "Жабылған", ru: "Закрыто", en: "Closed"}
undecided: {kk: "Қаралуда", ru: "На рассмотрении", en: "Not decided yet"}
not-granted: {kk: "Грант берілмеді", ru: "Без гранта", en: "No grant"}
revoked: {kk: "Гранттың күші жойылды", ru: "Грант отменён", en: "Grant cancelled"}
applications: {kk: "Өтініштер", ru: "Заявления", en: "Applications"}
recipient: {kk: "Атауы", ru: "Наименование", en: "Name"}
number: {kk: "Нөмірі", ru: "Номер", en: "Number"}
call: {kk: "Конкурс", ru: "Конкурс", en: "Call"}
project: {kk: "Жоба", ru: "Проект", en: "Project"}
activity: {kk: "Қызмет түрі", ru: "Вид деятельности", en: "Kind of activity"}
requested: {kk: "Сұралғаны, теңге", ru: "Запрошено, тенге", en: "Requested, tenge"}
verdict: {kk: "Институттың қорытындысы", ru: "Вывод института", en: "The institute's verdict"}
points: {kk: "Балл", ru: "Баллы", en: "Points"}
stage: {kk: "Сатысы", ru: "Этап", en: "Stage"}
granted: {kk: "Шарт сомасы, теңге", ru: "Сумма договора, тенге", en: "The contract's sum, tenge"}
signed-on: {kk: "Шарт күні", ru: "Дата договора", en: "Signed on"}
paid: {kk: "Төленгені, теңге", ru: "Выплачено, тенге", en: "Paid, tenge"}
paid-on: {kk: "Төлем күні", ru: "Дата выплаты", en: "Paid on"}
report-by: {kk: "Есеп мерзімі", ru: "Срок отчёта", en: "Report due"}
repaid: {kk: "Қайтарылғаны, теңге", ru: "Возвращено, тенге", en: "Repaid, tenge"}
debt: {kk: "Берешек, теңге", ru: "Долг, тенге", en: "Owed, tenge"}
bin: {kk: "БСН немесе ЖСН", ru: "БИН или ИИН", en: "BIN or IIN"}
account: {kk: "Шот (IBAN)", ru: "Счёт (IBAN)", en: "Account (IBAN)"}
bic: {kk: "БСК", ru: "БИК", en: "BIC"}
sum: {kk: "Сомасы, теңге", ru: "Сумма, тенге", en: "Sum, tenge"}
ordered-on: {kk: "Тапсырма күні", ru: "Дата поручения", en: "Ordered on"}
purpose: {kk: "Төлемнің мақсаты", ru: "Назначение платежа", en: "Purpose of the payment"}
grant-under-contract: {kk: "{number} шарты бойынша грант, № {order} тапсырма", ru: "Грант по договору {number}, поручение № {order}", en: "Grant under contract {number}, order {order}"}
warning: {kk: "Ескерту", ru: "Внимание", en: "Warning"}
downloaded-before: {kk: "Төленген болуы мүмкін, бұрын жүктелген: {day}", ru: "Возможно, оплачено: уже скачано {day}", en: "It may be paid: downloaded before on {day}"}
