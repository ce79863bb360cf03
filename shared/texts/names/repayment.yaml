# Where a recipient returns money.
payee: {kk: "Алушы: {payee}.", ru: "Получатель: {payee}.", en: "Payee: {payee}."}
payee-with-bin: {kk: "Алушы: {payee}, БСН {bin}.", ru: "Получатель: {payee}, БИН {bin}.", en: "Payee: {payee}, BIN {bin}."}
account: {kk: "Шот (ЖСК): {account}.", ru: "Счёт (ИИК): {account}.", en: "Account (IBAN): {account}."}
ask-for-account: {kk: "Аудару деректемелерін мекемеден біліңіз.", ru: "Реквизиты для перевода узнайте в учреждении.", en: "Ask the office for the account to pay into."}
purpose:
  kk: "Төлем мақсаты: «№ {number} іс бойынша қаражатты қайтару»."
  ru: "Назначение платежа: «Возврат средств по делу № {number}»."
  en: "Purpose of the payment: “Return of funds in the case {number}”."

# How the sum of a demand arose.
report-missed: {kk: "Есеп тапсырылмады. Оның соңғы күні: {day}", ru: "Отчёт не сдан. Последний день для него: {day}", en: "The report was not handed in. Its last day: {day}"}
calculated: {kk: "Есептеу бойынша қайтарылады: {sum} теңге", ru: "К возврату по расчёту: {sum} тенге", en: "To return by the calculation: {sum} tenge"}
covered: {kk: "Бұрын қайтарылғаны немесе талап етілгені шегеріледі: {sum} теңге", ru: "Вычитается уже возвращённое или потребованное: {sum} тенге", en: "Less what was already returned or demanded: {sum} tenge"}
stated-by-head:
  kk: "Соманы басшы төмендегі себептер бойынша белгіледі. Ол сізге төленіп, сізде қалған ақшадан аспайды: {kept} теңге"
  ru: "Сумму определил руководитель по причинам, указанным ниже. Она не больше выплаченного и оставшегося за вами: {kept} тенге"
  en: "The head has stated the sum, for the reasons below. It is at most what you were paid and still keep: {kept} tenge"
paid-months: {kk: "Тоқтатылатын айлардың ішінде төленгендері: {months}", ru: "Из прекращаемых месяцев оплачены: {months}", en: "Of the months to be stopped, these were paid: {months}"}
