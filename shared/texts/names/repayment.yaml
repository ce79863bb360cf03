# Where a recipient returns money.
payee: {kk: "Алушы: {payee}.", ru: "Получатель: {payee}.", en: "Payee: {payee}."}
payee-with-bin: {kk: "Алушы: {payee}, БСН {bin}.", ru: "Получатель: {payee}, БИН {bin}.", en: "Payee: {payee}, BIN {bin}."}
account: {kk: "Шот (ЖСК): {account}.", ru: "Счёт (ИИК): {account}.", en: "Account (IBAN): {account}."}
ask-for-account: {kk: "Аудару деректемелерін мекемеден біліңіз.", ru: "Реквизиты для перевода узнайте в учреждении.", en: "Ask the office for the account to pay into."}
purpose:
  kk: "Төлем мақсаты: «№ {number} іс бойынша қаражатты қайтару»."
  ru: "Назначение платежа: «Возврат средств по делу № {number}»."
  en: "Purpose of the payment: “Return of funds in the case {number}”."
