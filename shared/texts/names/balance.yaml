# Why a month of a benefit has its sums.
decided:
  kk: "{day} шешімі, {number} ісі: {sum} теңге."
  ru: "Решение от {day} по делу {number}: {sum} тенге."
  en: "Decided on {day} in case {number}: {sum} tenge."
recalculated:
  kk: "{day} қайта есептелді: {sum} теңге. Себептері: {reasons}"
  ru: "Перерасчёт от {day}: {sum} тенге. Причины: {reasons}"
  en: "Recalculated on {day}: {sum} tenge. Reasons: {reasons}"
indexed:
  kk: "{day} жаңа көрсеткіш бойынша қайта есептелді: {sum} теңге."
  ru: "Перерасчёт по новому показателю от {day}: {sum} тенге."
  en: "Recalculated with a new figure on {day}: {sum} tenge."
stopped:
  kk: "Төлем тоқтатылды. Негізі: {ground}."
  ru: "Выплата прекращена. Основание: {ground}."
  en: "The payment is stopped. Reason: {ground}."
returned:
  kk: "Банк {sum} теңгені қайтарды. Ол жіберілген сомаға кірмейді."
  ru: "Банк вернул {sum} тенге. Они не входят в отправленное."
  en: "The bank sent {sum} tenge back, which does not count as sent."
withheld:
  kk: "{day} күні {number} ісіндегі борыш есебіне ұсталды."
  ru: "Удержание от {day} в счёт долга по делу {number}."
  en: "Withheld on {day} for the debt in case {number}."
to-be-withheld:
  kk: "{number} ісіндегі борыш қайтарылмаса, осы төлемнен {sum} теңге ұсталады."
  ru: "Если долг по делу {number} не вернут, из этой выплаты удержат {sum} тенге."
  en: "{sum} tenge will be withheld from this payment, unless the debt in case {number} is repaid."
given-back:
  kk: "{sum} теңге борыш ретінде өтелді, сондықтан осы айға төленген болып есептелмейді."
  ru: "{sum} тенге погашены как долг и не считаются выплаченными за этот месяц."
  en: "{sum} tenge was given back as a debt, and does not count as paid for this month."
overpaid:
  kk: "Тағайындалғаннан {sum} теңге артық төленді."
  ru: "Выплачено на {sum} тенге больше назначенного."
  en: "{sum} tenge more was paid than is granted."
refund:
  kk: "Борыштан тыс өтелген {sum} теңге алушыға қайта төленеді."
  ru: "{sum} тенге погашено сверх долга и будет выплачено обратно."
  en: "{sum} tenge was repaid beyond the debt, and will be refunded."
refunded:
  kk: "Борыштан тыс өтелген {sum} теңге алушыға қайта жіберілді."
  ru: "{sum} тенге, погашенные сверх долга, отправлены обратно."
  en: "{sum} tenge that was repaid beyond the debt has been refunded."
written-off:
  kk: "{day} күні {sum} теңге борыш есептен шығарылды."
  ru: "{day} списан долг {sum} тенге."
  en: "A debt of {sum} tenge was written off on {day}."
unclaimed:
  kk: "Мекеме {sum} теңгені қайтаруды талап еткен жоқ."
  ru: "Учреждение не требовало вернуть {sum} тенге."
  en: "The office has not claimed {sum} tenge back."
counted-elsewhere:
  kk: "Бұрынғы шешім бойынша төленген {sum} теңге басқа айларға есептелді."
  ru: "{sum} тенге, выплаченные по прежнему решению, зачтены за другие месяцы."
  en: "{sum} tenge that was paid under the earlier decision counts for other months."
counted-here:
  kk: "Бұрынғы шешім бойынша басқа айға төленген {sum} теңге осы айға есептелді."
  ru: "Зачтены {sum} тенге, выплаченные по прежнему решению за другой месяц."
  en: "{sum} tenge that was paid for another month under the earlier decision counts here."
postponed:
  kk: "Қайта есептеу қарызды азайтты. Екінші қызметкер оны растағанша, {sum} теңге жіберілмейді."
  ru: "Перерасчёт уменьшил долг. Пока его не подтвердит второй сотрудник, {sum} тенге не отправляются."
  en: "A recalculation has lowered a debt. {sum} tenge is not sent until a second official confirms it."
waiting:
  kk: "{sum} теңге үстеме екінші қызметкердің растауын күтуде."
  ru: "Прибавка {sum} тенге ждёт подтверждения второго сотрудника."
  en: "A raise of {sum} tenge waits for a second official's confirmation."
forfeited:
  kk: "Талап немесе ерікті қайтару бойынша {sum} теңгеге азайды."
  ru: "Уменьшено на {sum} тенге по требованию или добровольному возврату."
  en: "A demand or a voluntary return has taken {sum} tenge off."
