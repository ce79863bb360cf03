# Phrases that describe a granted benefit and its calculation.
counted: {kk: "{count} АЕК × {figure} теңге (АЕК – айлық есептік көрсеткіш)", ru: "{count} МРП × {figure} тенге (МРП – месячный расчётный показатель)", en: "{count} MCI × {figure} tenge (MCI: the monthly calculation index)"}
mci: {kk: "{what}: {count} АЕК", ru: "{what}: {count} МРП", en: "{what}: {count} MCI"}
tenge: {kk: "{what}: {count} теңге", ru: "{what}: {count} тенге", en: "{what}: {count} tenge"}
right: {kk: "{what}", ru: "{what}", en: "{what}"}
calculated: {kk: "{what}: мөлшері есеп бойынша", ru: "{what}: размер по расчёту", en: "{what}: the calculated amount"}
up-to-calculated: {kk: "{what} (ең көбі есептелген мөлшер, теңгемен)", ru: "{what} (до размера по расчёту, в тенге)", en: "{what} (up to the calculated amount, in tenge)"}
calculated-amount: {kk: "есептелген мөлшер", ru: "размера по расчёту", en: "the calculated amount"}
up-to-mci: {kk: "{what} (ең көбі {count} АЕК)", ru: "{what} (до {count} МРП)", en: "{what} (up to {count} MCI)"}
up-to-tenge: {kk: "{what} (ең көбі {count} теңге)", ru: "{what} (до {count} тенге)", en: "{what} (up to {count} tenge)"}
renews: {kk: "{what} (№ {number} мерзімін ұзарту, алғашқы күні: {first})", ru: "{what} (продление № {number}, первый день: {first})", en: "{what} (renews {number}, first day: {first})"}
separate: {kk: "Ешқайсысы: бұл бөлек құқық", ru: "Ничего: это отдельное право", en: "None: this is a separate entitlement"}
no-payment: {kk: "төлем тағайындалмаған", ru: "выплаты не назначены", en: "no payment is granted"}
once: {kk: "{sum} теңге", ru: "{sum} тенге", en: "{sum} tenge"}
again: {kk: "{sum} теңге, {every}, төлем саны: {payments}", ru: "{sum} тенге, {every}, выплат: {payments}", en: "{sum} tenge, {every}, payments: {payments}"}
scheduled: {kk: "{months}: {sum} теңге", ru: "{months}: {sum} тенге", en: "{months}: {sum} tenge"}
scheduled-again: {kk: "{months}: {every} {sum} теңге", ru: "{months}: {sum} тенге {every}", en: "{months}: {sum} tenge {every}"}
provisional: {kk: "{payment} (алдын ала: жаңа көрсеткіш белгілі болғанда қайта есептеледі)", ru: "{payment} (предварительно: будет пересчитано, когда станет известен новый показатель)", en: "{payment} (provisional: recalculated when the new figure is known)"}
schedule: {kk: "{payments}; барлығы {total} теңге", ru: "{payments}; всего {total} тенге", en: "{payments}; {total} tenge in all"}
paid-before: {kk: "{sum} (бұрынғы шешім бойынша төленген {paid} теңге есепке алынды, қалғаны – {rest} теңге)", ru: "{sum} (зачтено {paid} тенге, выплаченных по прежнему решению; остаток – {rest} тенге)", en: "{sum} (including {paid} tenge paid under the earlier decision; the rest is {rest} tenge)"}
paid-more-before: {kk: "{sum} (бұрынғы шешім бойынша {paid} теңге, яғни {rest} теңге артық төленген)", ru: "{sum} (по прежнему решению выплачено {paid} тенге, на {rest} тенге больше)", en: "{sum} ({paid} tenge was paid under the earlier decision, which is {rest} tenge more)"}
month: {kk: ай сайын, ru: каждый месяц, en: every month}
quarter: {kk: тоқсан сайын, ru: каждый квартал, en: every quarter}
half-year: {kk: жарты жыл сайын, ru: каждые полгода, en: every half-year}
printed: {kk: "бұл мөлшер қағидада белгіленген, бәріне бірдей", ru: "этот размер установлен правилами и одинаков для всех", en: "the rules set this amount, the same for everybody"}
decided: {kk: "мөлшері өтінішіңіз бойынша шешіммен белгіленді, қағида бойынша ең көбі {most} теңге", ru: "размер определён решением по вашему заявлению, правила допускают до {most} тенге", en: "the amount was set by the decision on your application, and the rules allow up to {most} tenge"}
by-formula: {kk: "мөлшері қағида бойынша есептелді", ru: "размер рассчитан по правилам", en: "the amount is calculated by the rules"}
stated: {kk: "бұл мөлшер шешімде көрсетілген", ru: "этот размер указан в решении", en: "the decision states this amount"}
the-most: {kk: "бұл қағидада рұқсат етілген ең үлкен мөлшер", ru: "это наибольший размер, который допускают правила", en: "this is the most that the rules allow"}
ceiling-tenge: {kk: "Ең көбі {most} теңге.", ru: "Не больше {most} тенге.", en: "At most {most} tenge."}
ceiling-both: {kk: "Ең көбі {most} теңге ({count} АЕК).", ru: "Не больше {most} тенге ({count} МРП).", en: "At most {most} tenge ({count} MCI)."}
ceiling-mci: {kk: "Ең көбі {count} АЕК.", ru: "Не больше {count} МРП.", en: "At most {count} MCI."}
ceiling-calculated: {kk: "Соманың шегі өтініш бойынша есептеледі.", ru: "Предел суммы рассчитывается по заявлению.", en: "The sum's ceiling is calculated from the application."}
sum-may-be-empty:
  kk: Толтырмасаңыз, мүмкін болатын ең көп сома сұралады.
  ru: Если не заполнить, будет запрошена наибольшая возможная сумма.
  en: If you leave this empty, the application asks for the largest sum possible.
proposed-sum: {kk: "{sum} теңге беру ұсынылады", ru: "Предлагается выделить {sum} тенге", en: "It is proposed to grant {sum} tenge"}
