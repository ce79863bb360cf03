payments: {kk: "Төлемдер", ru: "Выплаты", en: "Payments"}
to-be-paid: {kk: "Төленуге тиіс: {0}", ru: "К выплате: {0}", en: "To be paid: {0}"}
recipients: {kk: "Алушылар саны: {0}", ru: "Получателей: {0}", en: "Recipients: {0}"}
all-is-paid: {kk: "Бүгін төленетін ештеңе жоқ", ru: "На сегодня выплачивать нечего", en: "No payments are due today"}
payments-due: {kk: "Төленуге тиіс", ru: "К выплате", en: "Due"}
payments-unbanked: {kk: "Шоты жоқ", ru: "Без счёта", en: "Without a bank account"}
payments-goods: {kk: "Заттай беріледі", ru: "В натуральной форме", en: "In kind"}
payments-running: {kk: "Қазіргі алушылар", ru: "Текущие получатели", en: "Current recipients"}
payments-stopped: {kk: "Тоқтатылған", ru: "Прекращено", en: "Stopped"}
payments-owing: {kk: "Қайтаруға тиіс", ru: "Должны вернуть", en: "Must repay"}
pay-lists: {kk: "Банкке арналған кестелер", ru: "Таблицы для банка", en: "Tables for the bank"}
pay-list-number: {kk: "№ {0} төлем тізімі", ru: "Платёжный список № {0}", en: "Pay list no. {0}"}
budget-of: {kk: "{0} жылғы бюджет", ru: "Бюджет {0} года", en: "Budget of {0}"}
budget-left: {kk: "Қалғаны: {0}. Барлығы: {1}", ru: "Осталось {0} из {1}", en: "{0} left of {1}"}
bank-account: {kk: "Банк шоты", ru: "Счёт в банке", en: "Bank account"}
no-bank-account: {kk: "Шоты көрсетілмеген", ru: "Счёт не указан", en: "No account"}
paid-months: {kk: "Төленген айлар", ru: "Выплачено за", en: "Paid for"}
next-payment: {kk: "Келесі төлем: {0}", ru: "Следующая выплата – за {0}", en: "The next payment is for {0}"}
not-paid-yet: {kk: "Тағайындалды, әлі берілген жоқ", ru: "Назначено, ещё не выдано", en: "Granted, not paid yet"}
in-place-of-money: {kk: "Ақшаның орнына: {0}", ru: "Вместо денег: {0}", en: "Instead of money: {0}"}
handed-over: {kk: "Заттай берілді: {0}", ru: "Выдано: {0}", en: "Handed over: {0}"}
came-back:
  kk: "Ақша сізге жетпеді: банк оны қайтарды. Бөлімге шотыңызды хабарлаңыз, ақша қайта төленеді."
  ru: "Деньги до вас не дошли: банк их вернул. Сообщите в отдел свой счёт, и их выплатят снова."
  en: "The money did not reach you because the bank returned it. Give the department your bank account, and it will be paid again."
struck-ones: {kk: "Сызылғандар", ru: "Вычеркнуты", en: "Struck"}
repeated-ones: {kk: "Қайталанғандар", ru: "Повторы", en: "Doubles"}
repeated-why: {kk: "Бұл адамдар кестеде бірнеше рет жазылған. Бірінші жолы есептеледі, қалғандары сызылды.", ru: "Эти люди указаны в таблице несколько раз. Учтена первая строка, остальные вычеркнуты.", en: "These people appear in the table more than once. Only the first row counts."}
no-unit: {kk: "Көрсетілмеген", ru: "Не указано", en: "Not stated"}
why-so-much: {kk: "Есебі: {0}.", ru: "Расчёт: {0}.", en: "Calculation: {0}."}
why-not-more: {kk: "Неге бұдан көп емес: {0}.", ru: "Почему не больше: {0}.", en: "Why not more: {0}."}
for-months: {kk: "Қай айлар үшін: {0}", ru: "За какие месяцы: {0}", en: "For the months: {0}"}
to-each: {kk: "Әр адамға: {0}", ru: "Каждому: {0}", en: "Per person: {0}"}
overpaid: {kk: "Артық төленді: {0}. Қайтарылды: {1}.", ru: "Выплачено лишнего: {0}. Возвращено: {1}.", en: "Overpaid: {0}. Repaid: {1}."}
lives-in: {kk: "Тұратын жері", ru: "Где живёт", en: "Lives in"}
lives-with: {kk: "Отбасы", ru: "Семья", en: "Household"}
original-returned: {kk: "Түпнұсқамен салыстырылды, түпнұсқа қайтарылды", ru: "Сверено с оригиналом, оригинал возвращён", en: "Compared with the original, which was returned"}
income-positive: {kk: "табыс шектен аспайды", ru: "доход не выше порога", en: "the income is within the threshold"}
income-negative: {kk: "табыс шектен асады", ru: "доход выше порога", en: "the income is above the threshold"}
can-be-given: {kk: "Не берілуі мүмкін", ru: "Что можно получить", en: "Available benefits"}
