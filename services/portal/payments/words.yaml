# Payments.
payments: {kk: "Төлемдер", ru: "Выплаты", en: "Payments"}
to-be-paid: {kk: "Төленуге тиіс: {0}", ru: "К выплате: {0}", en: "To be paid: {0}"}
recipients: {kk: "{0} алушы", ru: "{0} получатель|{0} получателя|{0} получателей", en: "{0} recipient|{0} recipients"}
applicant-erased: {kk: "Бұл адамның деректері жойылған", ru: "Данные этого человека удалены", en: "This person's data was erased"}
all-is-paid: {kk: "Бүгін төленетін ештеңе жоқ", ru: "На сегодня выплачивать нечего", en: "No payments are due today"}
payments-being-counted: {kk: "Сомалар қайта есептеліп жатыр", ru: "Суммы пересчитываются", en: "The sums are being recalculated"}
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
account-withheld: {kk: "Көрсетілген, бірақ сіздің рөліңізге көрінбейді", ru: "Указан, но вашей роли не показывается", en: "Given, but not shown to your role"}
paid-months: {kk: "Ақшасы жіберілген айлар", ru: "Отправлено за", en: "Sent for"}
table-taken: {kk: "Кесте қабылданды", ru: "Таблица принята", en: "The table was accepted"}
table-stopped: {kk: "Кестедегі адам саны: {0}. Төлемі осы кесте бойынша тоқтатылғаны: {1}.", ru: "Людей в таблице: {0}. Из них выплаты прекращены по этой таблице: {1}.", en: "People in the table: {0}. People whose payments it has stopped: {1}."}
table-stopped-people: {kk: "Төлемі тоқтатылғандар", ru: "Кому прекращены выплаты", en: "Whose payments were stopped"}
table-first-only: {kk: "Алғашқы {0} адам көрсетілген. Қалғандары «Төлемдер» бетінде.", ru: "Показаны первые {0}. Остальные – на странице «Выплаты».", en: "The first {0} are shown. The others are on the page “Payments”."}
table-remarks: {kk: "Ескертулер", ru: "Замечания", en: "Remarks"}
table-onward: {kk: "Жалғастыру", ru: "Продолжить", en: "Continue"}
next-payment: {kk: "Келесі төлем: {0}", ru: "Следующая выплата – за {0}", en: "The next payment is for {0}"}
not-paid-yet: {kk: "Тағайындалды, әлі берілген жоқ", ru: "Назначено, ещё не выдано", en: "Granted, not paid yet"}
in-place-of-money: {kk: "Ақшаның орнына: {0}", ru: "Вместо денег: {0}", en: "Instead of money: {0}"}
handed-over: {kk: "Заттай берілді: {0}", ru: "Выдано: {0}", en: "Handed over: {0}"}
came-back:
  kk: "Ақша сізге жетпеді: банк оны қайтарды. Ол қайта жіберіледі."
  ru: "Деньги до вас не дошли: банк их вернул. Их отправят снова."
  en: "The money did not reach you because the bank returned it. It will be sent again."
held-no-account:
  kk: "Ақша жіберілген жоқ: шот көрсетілмеген. Мекемеге банк шотын хабарлау немесе қолма-қол төлеуді сұрау қажет. Ақша сақталады."
  ru: "Деньги не отправлены: счёт не указан. Нужно сообщить в учреждение счёт в банке или попросить выплату наличными. Деньги сохраняются."
  en: "The money cannot be sent, because there is no account. The department needs a bank account or a request for cash. The money stays due."
held-returned:
  kk: "Банк төлемді қайтарды. Ақша қайта жіберілуі үшін мекемеде шотты растау немесе жаңасын беру қажет."
  ru: "Банк вернул выплату. Чтобы деньги отправили снова, нужно подтвердить в учреждении счёт или указать новый."
  en: "The bank returned a payment. It is sent again once the account is confirmed with the department or a new one is given."
way-of-payment: {kk: "Төлем тәсілі", ru: "Способ выплаты", en: "Way of payment"}
in-cash: {kk: "Қолма-қол ақшамен", ru: "Наличными", en: "In cash"}
account-ending: {kk: "Шот …{0}", ru: "Счёт …{0}", en: "Account …{0}"}
details-changed: {kk: "Өзгертілді ({0}): {1}", ru: "Изменено ({0}): {1}", en: "Changed ({0}): {1}"}
sent-to-bank: {kk: "Банкке жіберілді: {0}", ru: "Отправлено в банк: {0}", en: "Sent to the bank: {0}"}
released-in-cash: {kk: "Қолма-қол беруге жіберілді: {0}", ru: "Направлено на выдачу наличными: {0}", en: "Released for payment in cash: {0}"}
sent-somehow: {kk: "Төлеуге берілді: {0}", ru: "Передано к выплате: {0}", en: "Sent for payment: {0}"}
people-held: {kk: "Жарамды шоты болмағандықтан тізімге кірмеді: {0} адам", ru: "Не вошли из-за отсутствия годного счёта: {0} чел.", en: "Left off for lack of a usable account: {0}"}
of-it-held: {kk: "Деректемелерді күтіп тұрған алушылар: {0}. Қазір жіберуге болатыны: {1}.", ru: "Ждут реквизитов: {0} чел. Сейчас можно отправить {1}.", en: "Recipients who wait for payment details: {0}. {1} can be sent now."}
payments-returned: {kk: "Банк қайтарған", ru: "Банк вернул", en: "Returned by the bank"}
struck-ones: {kk: "Сызылғандар", ru: "Вычеркнуты", en: "Struck"}
repeated-ones: {kk: "Қайталанғандар", ru: "Повторы", en: "Doubles"}
repeated-why: {kk: "Бұл адамдар кестеде бірнеше рет жазылған. Бірінші жолы есептеледі, қалғандары сызылды.", ru: "Эти люди указаны в таблице несколько раз. Учтена первая строка, остальные вычеркнуты.", en: "These people appear in the table more than once. Only the first row counts."}
no-unit: {kk: "Көрсетілмеген", ru: "Не указано", en: "Not stated"}
why-so-much: {kk: "Есебі: {0}.", ru: "Расчёт: {0}.", en: "Calculation: {0}."}
stopped-tag: {kk: "Көмек тоқтатылды", ru: "Помощь прекращена", en: "Benefit stopped"}
benefit-end: {kk: "Көмек мерзімінің аяқталуы", ru: "Окончание срока помощи", en: "The end of your benefit"}
how-to-complain: {kk: "Қалай шағымдануға болады", ru: "Как обжаловать", en: "How to complain"}
why-not-more: {kk: "Неге бұдан көп емес: {0}.", ru: "Почему не больше: {0}.", en: "Why not more: {0}."}
for-months: {kk: "Кезеңі: {0}", ru: "За {0}", en: "For {0}"}
to-each: {kk: "Әр адамға: {0}", ru: "Каждому: {0}", en: "Per person: {0}"}
overpaid: {kk: "Артық төленді: {0}. Қайтарылды: {1}.", ru: "Выплачено лишнего: {0}. Возвращено: {1}.", en: "Overpaid: {0}. Repaid: {1}."}
debt-withheld: {kk: "Төлемдерден ұсталды: {0}.", ru: "Удержано из выплат: {0}.", en: "Withheld from payments: {0}."}
debt-written-off: {kk: "Есептен шығарылды: {0}.", ru: "Списано: {0}.", en: "Written off: {0}."}
all-withheld:
  kk: "Бүкіл сома борыш есебіне ұсталды. Жаңа төлем тізімі жоқ, банкке ештеңе берудің қажеті жоқ"
  ru: "Вся сумма удержана в счёт долгов. Нового платёжного списка нет, передавать в банк нечего"
  en: "Everything was withheld for debts. There is no new pay list to give to the bank"
of-it-withheld: {kk: "Оның ішінде борыш есебіне ұсталатыны: {0}", ru: "Из них будет удержано в счёт долга: {0}", en: "Of this, to be withheld for debts: {0}"}
line-all-withheld: {kk: "Борыш есебіне толық ұсталады", ru: "Полностью удерживается в счёт долга", en: "All is withheld for a debt"}
balance: {kk: "Айлар бойынша есеп", ru: "Расчёт по месяцам", en: "Month by month"}
balance-month: {kk: "Ай және негіздері", ru: "Месяц и основания", en: "Month and reasons"}
balance-granted: {kk: "Тағайындалды", ru: "Назначено", en: "Granted"}
balance-sent: {kk: "Жіберілді", ru: "Отправлено", en: "Sent"}
balance-withheld: {kk: "Ұсталды", ru: "Удержано", en: "Withheld"}
balance-due: {kk: "Төленуге тиіс", ru: "К выплате", en: "To be paid"}
balance-repaid: {kk: "Өтелді", ru: "Погашено", en: "Settled"}
balance-written_off: {kk: "Есептен шығарылды", ru: "Списано", en: "Written off"}
balance-owed: {kk: "Борыш", ru: "Долг", en: "Owed"}
balance-withholds:
  kk: "Қайтарылмаған борыш осы көмектің келесі төлемдерінен, соның ішінде жаңа өтініш бойынша да ұсталады."
  ru: "Невозвращённый долг удерживается из следующих выплат этой помощи, в том числе по новому заявлению."
  en: "A debt that is not repaid is withheld from the next payments of this benefit, also under a new application."
balance-hold-undelivered:
  kk: "Борыш келесі төлемдерден ол туралы хабарлама тапсырылғаннан кейін ғана ұсталады."
  ru: "Долг удержат из следующих выплат только после вручения уведомления о нём."
  en: "The debt is withheld from the next payments only after its notice has been delivered."
balance-hold-early-decision:
  kk: "Мерзімінен бұрын қабылданған шешімді басшы қарамайынша, борыш ұсталмайды."
  ru: "Долг не удерживается, пока руководитель не рассмотрит решение, принятое раньше срока."
  en: "The debt is not withheld until the head has reviewed a decision that came too early."
balance-hold-time-to-repay:
  kk: "Қайтарылмаған борыш келесі төлемдерден ұсталады, ал талап етілген сома – оны қайтару мерзімі өткеннен кейін ғана."
  ru: "Невозвращённый долг удерживается из следующих выплат, а затребованная сумма – только после срока её возврата."
  en: "A debt that is not repaid is withheld from the next payments, but a demanded sum only after its time to repay."
balance-how:
  kk: "«Өтелді» – алушы қайтарған немесе кейінгі төлемдерден ұсталған ақша."
  ru: "«Погашено» – деньги, которые получатель вернул или которые удержаны из следующих выплат."
  en: "Settled money was repaid by the recipient, or withheld from a later payment."
lives-in: {kk: "Тұратын жері", ru: "Где живёт", en: "Lives in"}
lives-with: {kk: "Отбасы", ru: "Семья", en: "Household"}
original-returned: {kk: "Түпнұсқамен салыстырылды, түпнұсқа қайтарылды", ru: "Сверено с оригиналом, оригинал возвращён", en: "Compared with the original, which was returned"}
income-positive: {kk: "табыс шектен аспайды", ru: "доход не выше порога", en: "the income is within the threshold"}
income-negative: {kk: "табыс шектен асады", ru: "доход выше порога", en: "the income is above the threshold"}
can-be-given: {kk: "Не берілуі мүмкін", ru: "Что можно получить", en: "Available benefits"}
benefit-review: {kk: "Осы көмекті қайта қараңыз", ru: "Пересмотрите эту помощь", en: "Review this benefit"}
benefit-review-by-other: {kk: "Оны осындай істер бойынша шешім қабылдайтын қызметкер қайта қарайды.", ru: "Её пересматривает сотрудник, который принимает решения по таким делам.", en: "The official who decides such cases reviews it."}
benefit-review-raise-all: {kk: "Осындай көмектің бәрін бірден арттыру", ru: "Повысить всю такую помощь сразу", en: "Raise all such benefits at once"}
benefit-reviews: {kk: "Қайта қаралатын көмек", ru: "Помощь на пересмотр", en: "Benefits to review"}
benefit-reviews-how:
  kk: "Есепте қолданылған деректер өзгерді. Қайта қаралғанша бұрынғы сомалар мен бас тартулар күшінде қалады."
  ru: "Данные, взятые для расчёта, изменились. До пересмотра прежние суммы и отказы остаются в силе."
  en: "Something that the calculation used has changed. The old sums and refusals stand until they are reviewed."
benefit-reviews-none: {kk: "Қайта қарауды күтіп тұрған көмек жоқ.", ru: "Помощи, которая ждёт пересмотра, нет.", en: "No benefit waits for a review."}
benefit-reviews-closed: {kk: "Қайта қаралып, өзгеріссіз қалдырылды", ru: "Пересмотрено и оставлено без изменений", en: "Reviewed and left unchanged"}
review-cause-member-reported: {kk: "Отбасы мүшесі туралы мән-жай", ru: "Обстоятельство о члене семьи", en: "A circumstance about a family member"}
review-cause-report-withdrawn: {kk: "Отбасы мүшесі туралы мән-жай алынып тасталды", ru: "Обстоятельство о члене семьи снято", en: "A family member's circumstance was lifted"}
refusal-review: {kk: "Осы бас тартуды қайта қараңыз", ru: "Пересмотрите этот отказ", en: "Review this refusal"}
review-cause-refusal-outdated: {kk: "Бас тартудан кейін көрсеткіш өзгерді", ru: "После отказа изменился показатель", en: "A figure has changed since the refusal"}
review-cause-refusal-not-calculated: {kk: "Есеп бас тартуды растамайды", ru: "Расчёт не подтверждает отказ", en: "The calculation does not support the refusal"}
review-cause-member-covered-elsewhere: {kk: "Ай отбасының бір мүшесінсіз төлене алады", ru: "Месяц можно оплатить без одного из членов семьи", en: "A month can be paid without one of the members"}
review-cause-month-freed: {kk: "Төленбеген ай босады", ru: "Неоплаченный месяц освободился", en: "A month that was left out is free"}
review-cause-member-freed: {kk: "Шығарылған отбасы мүшесін қайта қосуға болады", ru: "Исключённого члена семьи можно вернуть", en: "A removed member can be added again"}
review-cause-list-outdated: {kk: "Тізім тағайындалған соң АЕК өзгерді", ru: "После назначения по списку изменился МРП", en: "The MCI has changed since the list was granted"}
review-cause-figure-corrected: {kk: "Көрсеткіш өзгерді", ru: "Показатель изменился", en: "A figure has changed"}
review-cause-recalculation-not-repeated: {kk: "Жаңа шешімде бұрынғы қайта есептеу жоқ", ru: "В новом решении нет прежнего перерасчёта", en: "The new decision lacks an earlier recalculation"}
review-cause-answer-not-carried-on: {kk: "Кейінгі айларда бұрынғы жауаптар қалды", ru: "В следующих месяцах остались прежние ответы", en: "Later months still have the old answers"}
unconfirmed-count: {kk: "Растауды күтіп тұр: {0}", ru: "Ждут подтверждения: {0}", en: "Waiting for confirmation: {0}"}
passed-for-confirmation: {kk: "растауға жіберілді, әзірге күшіне енген жоқ", ru: "передано на подтверждение, пока не действует", en: "passed on for confirmation; it does not count yet"}
recently-rejected: {kk: "Жақында расталмағандар", ru: "Недавно отклонено", en: "Recently rejected"}
request-waiting: {kk: "Екінші қызметкердің растауын күтіп тұр", ru: "Ждёт подтверждения вторым сотрудником", en: "Waiting for a second official"}
request-confirmed: {kk: "Расталды", ru: "Подтверждено", en: "Confirmed"}
request-rejected: {kk: "Расталмады", ru: "Отклонено", en: "Rejected"}
request-replaced: {kk: "Жаңа жазбамен ауыстырылды", ru: "Заменено новой записью", en: "Replaced by a newer entry"}
open-the-case: {kk: "Істі ашу", ru: "Открыть дело", en: "Open the case"}
recipient: {kk: "Алушы", ru: "Получатель", en: "Recipient"}
sum-to-send: {kk: "Сомасы", ru: "Сумма", en: "Sum"}
line-account-changed: {kk: "Шоты өзгертілген", ru: "Счёт изменён", en: "Account changed"}
line-repeated: {kk: "Қайта жіберіледі", ru: "Повторная выплата", en: "Sent again"}
line-left-off: {kk: "Кірмейді: кейін өзгерген", ru: "Не войдёт: есть изменения", en: "Left off: changed since"}
payment-review: {kk: "Төлемдерді бақылау", ru: "Контроль выплат", en: "Review of payments"}
payment-review-lead:
  kk: "Бұлардың әрқайсысының заңды себебі болуы мүмкін, бірақ ақша осылай бөтен қолға да кетеді. Банк құжаттарымен және алушының өзімен тексеріңіз."
  ru: "У каждого такого случая может быть законная причина, но так бывает и при хищении денег. Сверьте с документами банка и спросите самого получателя."
  en: "Each of these can have an honest reason, but this is also how money is diverted. Check the bank's papers, and ask the recipient."
statement-link: {kk: "Жылдық қаржы есебі", ru: "Годовой финансовый отчёт", en: "Yearly statement"}
statement-workbook: {kk: "XLSX жүктеп алу", ru: "Скачать XLSX", en: "Download XLSX"}
statement-no-budget: {kk: "Енгізілмеген", ru: "Не внесён", en: "Not set"}
statement-commitment:
  kk: "{0} жылғы төлемдер, {1} жылғы есепте"
  ru: "Выплаты {0} года, учтены в {1} году"
  en: "Payments of {0}, charged to {1}"
statement-empty: {kk: "Бұл жылы ақша тағайындалмаған.", ru: "В этом году деньги не назначались.", en: "No money is committed in this year."}
statement-no-entries: {kk: "Жазбалар жоқ.", ru: "Проводок нет.", en: "There are no entries."}
statement-whole-list: {kk: "Алушылар тізімі", ru: "Список получателей", en: "A list of recipients"}
statement-reversal: {kk: "азайту", ru: "сторно", en: "reversal"}
statement-how:
  kk: Сома қай жылдың бюджетінен бөлінсе, сол жылға жатады, кейін төленсе де. Төлемді қазынашылық растайды, ал шарт бойынша – орындаушы да растай алады.
  ru: Сумма относится к году, из бюджета которого она выделена, даже если выплачена позже. Выплату подтверждает казначейство, а по договору – также исполнитель.
  en: A sum belongs to the year whose budget pays it, even if it is sent later. A treasury confirms a payment, and for a contract an executor can too.
statement-unsettled: {kk: "Реттеуді қажет етеді", ru: "Требует разбора", en: "To be settled"}
unsettled-stopped-in-part:
  kk: Төлем өтініштің бір ісінде тоқтатылған, ал екіншісінде тоқтатылмаған. Екіншісінде де тоқтатыңыз немесе төлемді қайта бастаңыз.
  ru: Выплата прекращена в одном деле по заявлению, а в другом нет. Прекратите её и там или возобновите.
  en: The benefit is stopped in one case of the application, but not in another. Stop it there too, or resume it.
unsettled-claimed-without-ground:
  kk: Біржолғы сома тоқтату негізі туындағанға дейін төленген, ал бұл негіз оны қайтаруды талап етпейді. Тоқтатудың күшін жойып, оны қайта енгізіңіз.
  ru: Единовременная сумма выплачена до возникновения основания, а это основание не требует её возврата. Отмените прекращение и введите его заново.
  en: A one-time sum is claimed back, although it was paid before the ground arose and this ground does not claim it. Undo the stop, and enter it again.
unsettled-granted-above-proposal:
  kk: Шағымнан кейін отырыста ұсынылғаннан көп сома берілген. Хаттамамен салыстырып, басшыға хабарлаңыз.
  ru: После жалобы назначено больше, чем было предложено на заседании. Сверьте с протоколом и сообщите руководителю.
  en: After a complaint, more was granted than had been proposed at the sitting. Check the protocol, and tell the head.
unsettled-wrong-balance:
  kk: "Бағдарламаның бұрынғы нұсқасы борышты немесе төленуге тиіс соманы қате есептеген. Істің төлемдер бетінде есепті түзетіңіз."
  ru: "Прежняя версия программы неверно рассчитала долг или остаток к выплате. Исправьте расчёт на странице выплат по делу."
  en: "An earlier release miscalculated what is owed or due. Correct the balance on the case's page of payments."
unsettled-wrong-year:
  kk: Бағдарламаның бұрынғы нұсқасы артық төленген ақшаны басқа жылдың бюджетіне жатқызған. Істің төлемдер бетінде есепті түзетіңіз.
  ru: Прежняя версия программы отнесла излишне выплаченное к бюджету другого года. Исправьте расчёт на странице выплат по делу.
  en: An earlier release charged an overpayment to another year's budget. Correct the balance on the case's page of payments.
unsettled-two-accounts:
  kk: Өтініштің істерінде әртүрлі шоттар көрсетілген. Шотты алушыдан нақтылап, қайта енгізіңіз.
  ru: В делах по заявлению указаны разные счета. Уточните счёт у получателя и введите его заново.
  en: The application's cases have different accounts. Check the account with the recipient, and enter it again.
unsettled-sent-too-much:
  kk: Тағайындалғаннан көп ақша жіберілген. Банк құжаттарымен салыстырып, артығының қайтарылғанын жазыңыз.
  ru: Отправлено больше, чем назначено. Сверьте с документами банка и запишите возврат излишка.
  en: More was sent than granted. Check the bank's papers, and record the return or repayment of the excess.
unsettled-successor-annulled:
  kk: Өтінішті қайта қарауға ашылған іс жойылған, сондықтан жаңа шешім қабылданбаған. Өтініш берушімен хабарласыңыз.
  ru: Дело, открытое для повторного рассмотрения, аннулировано, поэтому нового решения нет. Свяжитесь с заявителем.
  en: The case that was to decide the application again was annulled, so no new decision stands. Contact the applicant.
review-repeated-payments: {kk: "Бір ай үшін бірнеше рет жіберілген", ru: "Отправлено несколько раз за один месяц", en: "Sent more than once for one month"}
before-takeover: {kk: "Іс көшірілгенге дейін", ru: "До переноса дела", en: "Before the takeover"}
statement-no-recipient: {kk: "Алушысы көрсетілмеген", ru: "Получатель не указан", en: "No recipient named"}
review-imports: {kk: "Кестелерден көшірілгені", ru: "Перенесено из таблиц", en: "Taken over from tables"}
review-import-sums: {kk: "Жолдар: {0}. Бұрын төленгені: {1}, төленетіні: {2}.", ru: "Строк: {0}. Выплачено ранее: {1}, предстоит выплатить: {2}.", en: "Rows: {0}. Paid earlier: {1}, still to pay: {2}."}
review-import-skipped: {kk: "Оның ішінде көшірілмеген жолдар: {0}", ru: "Из них не перенесено строк: {0}", en: "Of these rows, not imported: {0}"}
review-import-officials: {kk: "Қызметкерлер туралы жолдар: {0}", ru: "Строк о сотрудниках: {0}", en: "Rows about officials: {0}"}
review-import-unusual: {kk: "Сомасы күмәнді жолдар: {0}", ru: "Строк с необычной суммой: {0}", en: "Rows with an unusual sum: {0}"}
review-import-reversals: {kk: "Болдырмау сұралған жолдар: {0}", ru: "Строк, по которым запрошена отмена: {0}", en: "Rows whose reversal was requested: {0}"}
review-import-awaiting-approval: {kk: "Екінші қызметкерді күтуде", ru: "Ждёт второго сотрудника", en: "Awaits a second official"}
review-import-running: {kk: "Көшірілуде", ru: "Переносится", en: "Running"}
review-import-rejected: {kk: "Қабылданбады", ru: "Отклонён", en: "Rejected"}
review-surpluses: {kk: "Борыштан артық қайтарылған", ru: "Возвращено больше долга", en: "More was repaid than was owed"}
review-surplus: {kk: "Түскені: {0}. Оның ішінде кері төленетіні: {1}.", ru: "Поступило: {0}. Из них к обратной выплате: {1}.", en: "Received: {0}. Of this, to be paid back: {1}."}
review-surplus-cancelled: {kk: "Жазбаның күші жойылды.", ru: "Запись отменена.", en: "The entry was cancelled."}
review-undone-returns: {kk: "Банк қайтарды деген жазбаның күші жойылған", ru: "Отменена запись о возврате банком", en: "A return by the bank was undone"}
review-departures: {kk: "Есептен ауытқулар", ru: "Отступления от расчёта", en: "Departures from a calculation"}
review-departure-waits: {kk: "растауды күтіп тұр", ru: "ждёт подтверждения", en: "awaits confirmation"}
review-departure-refused: {kk: "Бас тартылды.", ru: "Отказано.", en: "Refused."}
review-departure-granted: {kk: "Оң шешім қабылданды.", ru: "Решение положительное.", en: "Granted."}
review-departure-sum: {kk: "{0} тағайындалды.", ru: "Назначено {0}.", en: "Granted {0}."}
review-raised-benefits: {kk: "Қайта есептеуден кейін өскен көмек", ru: "Помощь, увеличенная перерасчётом", en: "Benefits raised by a recalculation"}
review-shared-accounts: {kk: "Бірнеше алушыға ортақ шоттар", ru: "Один счёт у нескольких получателей", en: "Accounts shared by several recipients"}
review-changed-accounts: {kk: "Өзгертілген шоттар", ru: "Изменённые счета", en: "Changed accounts"}
confirmed-by: {kk: "растаған: {0}", ru: "подтверждение: {0}", en: "confirmed by {0}"}
not-confirmed: {kk: "екінші қызметкерсіз", ru: "без второго сотрудника", en: "without a second official"}
nothing-found-here: {kk: "Ондай жағдай жоқ.", ru: "Таких случаев нет.", en: "There are none."}
treasury-paid: {kk: "Төленді: {0}", ru: "Выплачено: {0}", en: "Paid: {0}"}
treasury-returned: {kk: "Банк қайтарды: {0}", ru: "Банк вернул: {0}", en: "Returned by the bank: {0}"}
treasury-reference: {kk: "аударым нөмірі:", ru: "номер перевода:", en: "reference:"}
treasury-reason: {kk: "себебі:", ru: "причина:", en: "reason:"}
treasury-reports: {kk: "Қазынашылық хабарламалары", ru: "Сообщения казначейства", en: "The treasury's reports"}
grant-payment: {kk: "Грантты төлеу", ru: "Выплата гранта", en: "Payment of the grant"}
contract-tasks: {kk: "Реттеуді күтіп тұрған шарттар: {0}", ru: "Договоры, требующие решения: {0}", en: "Contracts to settle: {0}"}
grants: {kk: "Гранттар", ru: "Гранты", en: "Grants"}
grants-workbook: {kk: "Барлық өтініш (XLSX)", ru: "Все заявления (XLSX)", en: "All applications (XLSX)"}
grants-none: {kk: "Бұл сатыда грант жоқ.", ru: "На этом этапе грантов нет.", en: "No grant is at this stage."}
grants-no-calls: {kk: "Гранттар конкурсы әлі жарияланған жоқ.", ru: "Конкурсы на гранты ещё не объявлялись.", en: "No call for grants has been announced."}
grants-other-calls: {kk: "Басқа конкурстар", ru: "Другие конкурсы", en: "Other calls"}
grants-complete-contract: {kk: "Деректемелерді енгізу", ru: "Внести реквизиты", en: "Enter the requisites"}
grants-sign-contract: {kk: "Шарттарға қол қою", ru: "Подписать договоры", en: "Sign the contracts"}
grants-record-signature: {kk: "Қағаздағы қолдарды жазу", ru: "Записать подписи на бумаге", en: "Record signatures on paper"}
grants-record-contract-payment: {kk: "Төлемдерді жазу", ru: "Записать выплаты", en: "Record the payments"}
grants-confirm-request: {kk: "Жазбаларды растау", ru: "Подтвердить записи", en: "Confirm the entries"}
grants-orders: {kk: "Бухгалтерге беру (XLSX)", ru: "Передать бухгалтеру (XLSX)", en: "Give to the accountant (XLSX)"}
grants-orders-how: {kk: "Төлем жазылғанша тапсырма кестеде қалады. Бұрын жүктелгені белгіленеді. Жүктелген тапсырма қазынашылық бағдарламасына берілмейді.", ru: "Поручение остаётся в ней, пока выплата не записана. Уже скачанные помечены. Скачанное поручение программа казначейства не получит.", en: "An order stays in it until its payment is recorded. Those downloaded before are marked. A treasury's program does not get a downloaded order."}
grants-project: {kk: "Жоба", ru: "Проект", en: "Project"}
grants-state: {kk: "Жағдайы", ru: "Состояние", en: "State"}
grants-debt: {kk: "Берешек", ru: "Долг", en: "Owed"}
grants-advised-against: {kk: "институт ұсынбады", ru: "институт не рекомендовал", en: "the institute advised against it"}
grants-unconfirmed: {kk: "Жазба екінші қызметкерді күтуде", ru: "Запись ждёт второго сотрудника", en: "An entry waits for a second official"}
grants-repaid: {kk: "қайтарылғаны {0}", ru: "возвращено {0}", en: "{0} repaid"}
grants-untold: {kk: "Жеңімпазға әлі хабарланған жоқ", ru: "Победитель ещё не уведомлён", en: "The winner has not been notified yet"}
grants-signed: {kk: "Шартқа қол қойылды: {0}", ru: "Договор подписан {0}", en: "Signed on {0}"}
grants-task-due: {kk: "Шотты қайта енгізіңіз", ru: "Внесите счёт заново", en: "Enter the account again"}
grants-task-withheld: {kk: "Тапсырманы төлеуге болмайды", ru: "Поручение платить нельзя", en: "The order must not be paid"}
grants-task-conflict: {kk: "Қазынашылық есебі жазбаға қайшы", ru: "Отчёт казначейства расходится с записью", en: "The treasury contradicts an entry"}
grants-report-handed-in: {kk: "Есеп тексеруді күтуде", ru: "Отчёт ждёт проверки", en: "The report awaits its check"}
grants-report-breached: {kk: "Бұзушылық басшының шешімін күтуде", ru: "Нарушение ждёт решения руководителя", en: "A breach awaits the head's decision"}
grants-report-late: {kk: "Есептің мерзімі өтті: {0}", ru: "Отчёт просрочен, срок был {0}", en: "The report was due on {0}"}
grants-report-by: {kk: "Есеп мерзімі: {0}", ru: "Отчёт до {0}", en: "Report by {0}"}
grants-paid: {kk: "{0} төленді, {1}", ru: "Выплачено {0}, {1}", en: "{0} paid on {1}"}
contracts-ordered: {kk: "Төлемі әлі жазылмаған гранттар: {0}", ru: "Гранты, выплата которых ещё не записана: {0}", en: "Grants whose payment is not recorded yet: {0}"}
contract-task-due: {kk: "Алушыға ақша төленуге тиіс. Шотты алушыдан нақтылап, қайта енгізіңіз.", ru: "Получателю причитаются деньги. Уточните у него счёт и внесите его заново.", en: "Money is due to the recipient. Check the account with the recipient, and enter it again."}
contract-task-withheld: {kk: "Тапсырма тоқтатылды. Оның төленген-төленбегенін анықтап, төлемді немесе қайтаруды жазыңыз.", ru: "Поручение приостановлено. Выясните, оплачено ли оно, и запишите выплату или возврат.", en: "An order is withheld. Find out whether it was paid, and record its payment or return."}
contract-task-conflict: {kk: "Қазынашылық хабарламасы жазбаға қайшы. Жазбаның күшін жойыңыз немесе дұрысын қайта жазыңыз.", ru: "Сообщение казначейства противоречит записи. Отмените запись или запишите верный результат заново.", en: "The treasury's report contradicts an entry. Reverse the entry, or record the true outcome again."}
contract-task-owed: {kk: "Алушының берешегі бар.", ru: "За получателем числится долг.", en: "The payee owes money."}
contract-order: {kk: "№ {0} тапсырма", ru: "Поручение № {0}", en: "Order {0}"}
contract-ordered: {kk: "Төлеуге тапсырма берілді: {0}", ru: "Поручено выплатить: {0}", en: "Ordered: {0}"}
contract-withheld: {kk: "Тоқтатылды: {0}", ru: "Приостановлено: {0}", en: "Withheld: {0}"}
contract-entry-paid: {kk: "Төлем жазылды: {0}", ru: "Записана выплата: {0}", en: "Recorded as paid: {0}"}
contract-entry-returned: {kk: "Банктің қайтаруы жазылды: {0}", ru: "Записан возврат банком: {0}", en: "Recorded as returned: {0}"}
contract-entry-written-off: {kk: "Борыш есептен шығарылды: {0}", ru: "Долг списан: {0}", en: "Debt written off: {0}"}
contract-entry-repaid: {kk: "Алушы қайтарды: {0}", ru: "Получатель вернул: {0}", en: "Repaid by the payee: {0}"}
contract-entry-given-back: {kk: "Ерікті түрде қайтарылды: {0}", ru: "Возвращено добровольно: {0}", en: "Returned voluntarily: {0}"}
contract-entry-reversed: {kk: "Күші жойылды", ru: "Отменена", en: "Reversed"}
order-of-list: {kk: "Тізім бойынша төлемдер", ru: "Выплаты по списку", en: "Payments to the list"}
order-state: {kk: "Төлемдердің жағдайы", ru: "Состояние выплат", en: "State of the payments"}
order-payee: {kk: "Алушы", ru: "Получатель", en: "Payee"}
order-sum: {kk: "Сома", ru: "Сумма", en: "Sum"}
order-outcome: {kk: "Жағдайы", ru: "Состояние", en: "State"}
order-unreported-lines: {kk: "Әлі хабар жоқ: {0}", ru: "Пока без ответа: {0}", en: "Not reported yet: {0}"}
line-paid: {kk: "Төленді", ru: "Выплачено", en: "Paid"}
line-returned: {kk: "Банк қайтарды", ru: "Банк вернул", en: "Returned by the bank"}
line-sent: {kk: "Төлеуге берілді", ru: "Передано к выплате", en: "Sent for payment"}
order-unreported: {kk: "Қазынашылық бұл төлемдер туралы ештеңе хабарлаған жоқ, сондықтан ақшаның жеткені белгісіз.", ru: "Казначейство ничего не сообщало об этих выплатах, поэтому неизвестно, дошли ли деньги.", en: "No treasury has reported on these payments, so it is not known whether the money arrived."}
line-sent-back: {kk: "Орындаушы ақшаның қайтарылғанын жазды", ru: "Исполнитель записал возврат денег", en: "An executor recorded a return"}
line-account-replaced: {kk: "Шот ауыстырылған: әлі төленбесе, төлемеңіз", ru: "Счёт заменён: если ещё не выплачено, не выплачивать", en: "Account replaced: if still unpaid, not to be paid"}
line-stopped: {kk: "Тоқтатылған: төленбеуі немесе қайтарылуы тиіс", ru: "Прекращено: не выплачивать или взыскать", en: "Stopped: not to be paid, or to be repaid"}
replaced-lines: {kk: "Шоты ауыстырылған төлемдер: {0}", ru: "Выплаты, у которых заменён счёт: {0}", en: "Payments whose account was replaced: {0}"}
replaced-line:
  kk: "Шот тапсырма берілгеннен кейін ауыстырылды, сондықтан төлем орындалмаған болуы мүмкін. Банктен анықтаңыз. Орындалмаса, қайтарылғанын жазыңыз: ақша жаңа деректемелер бойынша жіберіледі. Орындалса, растаңыз."
  ru: "Счёт заменили после выдачи поручения, поэтому выплату могли не сделать. Узнайте в банке. Если она не сделана, запишите возврат: деньги уйдут по новым реквизитам. Если сделана, подтвердите это."
  en: "The account was replaced after the order was issued, so the payment may have been skipped. Ask the bank. If it was not made, record its return, and the money goes to the new details. If it was made, confirm that."
replaced-line-for-payee:
  kk: "Осыдан кейін деректемелеріңіз өзгерді, ал төлем туралы банк хабарлаған жоқ. Ақша түспесе, мекемеге хабарласыңыз."
  ru: "После этого ваши реквизиты изменились, а банк о выплате не сообщил. Если деньги не пришли, обратитесь в учреждение."
  en: "Your payment details changed afterwards, and the bank has not reported this payment. If the money has not reached you, tell the office."
returns-contradicted: {kk: "Тексеруді қажет ететін қайтарулар: {0}", ru: "Возвраты, которые нужно проверить: {0}", en: "Returns to check: {0}"}
return-contradicted:
  kk: "Төлем қайтты деп жазылған, ал қазынашылық оны төленді деп хабарлады. Қайтарудың күші жойылғанша немесе ол расталғанша алушыға ақша жіберілмейді."
  ru: "Выплата записана как вернувшаяся, но казначейство сообщило, что она выплачена. Пока возврат не отменят или не подтвердят, деньги получателю не отправляют."
  en: "A payment is recorded as returned, but the treasury reports it as paid. Nothing is sent to the recipient until the return is undone or confirmed."
benefit-repayments: {kk: "Алушы қайтарған ақша", ru: "Возвращено получателем", en: "Repayments"}
line-unreported: {kk: "Қазынашылықтан әлі хабар жоқ", ru: "Казначейство пока не ответило", en: "Not reported yet"}

# Words about a commission's verdict and a provider's budgets.
verdict-granted: {kk: "{0} өтінішті қолдады", ru: "{0}: заявление поддержано", en: "{0}: in favour"}
verdict-refused: {kk: "{0} өтінішті қолдамады", ru: "{0}: заявление не поддержано", en: "{0}: against"}
verdict-of-requested: {kk: "сұралғаны – {0}", ru: "из запрошенных {0}", en: "of the {0} requested"}
verdict-tally: {kk: "Жақтап – {0}, қарсы – {1}, қалыс қалды – {2}", ru: "За – {0}, против – {1}, воздержались – {2}", en: "{0} for, {1} against, {2} abstained"}
verdict-points: {kk: "Балы: {0}", ru: "Баллы: {0}", en: "{0} points"}
standing: {kk: "Конкурстағы нәтиже", ru: "Результат в конкурсе", en: "Result in the competition"}
standing-preliminary: {kk: "Конкурстағы алдын ала нәтиже", ru: "Предварительный результат в конкурсе", en: "Preliminary result in the competition"}
standing-points: {kk: "Балы: {0} (ең көбі – {1})", ru: "Баллы: {0} из {1}", en: "{0} of {1} points"}
standing-place: {kk: "{0}-орын", ru: "{0}-е место", en: "place {0}"}
standing-pass-mark: {kk: "Өту балы – {0}.", ru: "Проходной балл – {0}.", en: "The pass mark is {0}."}
verdict-not-final: {kk: "Хаттамаға әлі толық қол қойылмаған.", ru: "Протокол ещё не подписан до конца.", en: "The protocol is not final yet."}
awarded-sum: {kk: "Бөлінген сома", ru: "Выделенная сумма", en: "Sum granted"}
budgets: {kk: "Бюджет", ru: "Бюджет", en: "Budget"}
budgets-none: {kk: "Мекемеңіздің қызметтері бюджеттен ақша бөлмейді.", ru: "По услугам вашего учреждения деньги из бюджета не выделяются.", en: "None of your office's services grants money from a budget."}
budget-overdrawn:
  kk: "Бюджеттен асқан сома: {0}. Тағайындалған көмек төлене береді, ал жаңасын тағайындау үшін басшы бюджетті ұлғайтуы керек."
  ru: "Бюджет превышен на {0}. Назначенную помощь продолжают платить, но для новой руководитель должен увеличить бюджет."
  en: "The budget is overdrawn by {0}. Granted benefits are still paid, but the head must raise it for new ones."
budget-free: {kk: "бос қалғаны", ru: "свободно", en: "free"}
budget-approved: {kk: "Жылға бекітілгені", ru: "Утверждено на год", en: "Approved for the year"}
budget-reserved: {kk: "Бөлініп қойғаны", ru: "Уже выделено", en: "Already granted"}
budget-earmarked: {kk: "Дауыс берілген, хаттаманы күтуде", ru: "Проголосовано, ждёт протокола", en: "Voted for, awaiting the protocol"}
budget-change: {kk: "Соманы өзгерту", ru: "Изменить сумму", en: "Change the amount"}
budget-unset-required: {kk: "Бюджет енгізілмеген. Онсыз көмек тағайындалмайды.", ru: "Бюджет не внесён. Без него помощь назначить нельзя.", en: "No budget is set. Without one, no assistance can be granted."}
budget-unset-optional:
  kk: Бюджет енгізілмеген. Ол енгізілгенше комиссия бөлетін сомалардың жиынын тек конкурстың өз ақшасы (белгіленсе) шектейді. Оған дейін бекітілген хаттамалардағы гранттар бюджеттен шегерілмейді, сондықтан жыл ақшасының қалғанын енгізіңіз.
  ru: Бюджет не внесён. Пока его нет, общую сумму грантов ограничивают только деньги самого конкурса, если они заданы. Гранты по уже утверждённым протоколам из бюджета не вычитаются, поэтому внесите остаток средств года.
  en: No budget is set. Until it is, only a call's own money, if it has any, limits the total that the commission grants. Grants whose protocol is already final are not deducted from it, so enter what is left of the year's money.
budget-missing: {kk: "{0} жылға бюджет енгізілмеген", ru: "Не внесён бюджет на {0} год", en: "No budget is set for {0}"}
budget-missing-how: {kk: "Оны мекеме басшысы өзінің «Шолу» бетінен енгізеді.", ru: "Его вносит руководитель учреждения со страницы «Обзор».", en: "The office's head enters it from the Overview page."}
budgets-missing: {kk: "Бюджеті жоқ гранттар", ru: "Гранты без бюджета", en: "Grants without a budget"}
budget-is-set: {kk: "Бюджет енгізілген.", ru: "Бюджет внесён.", en: "The budget is set."}
budget-of-grants-how:
  kk: Бюджет бүкіл жылға арналған. Жасалмай қалған шарттың сомасы оған қайтады.
  ru: Бюджет рассчитан на весь год. Сумма несостоявшегося договора возвращается в него.
  en: The budget covers the whole year. The sum of a contract that is not concluded returns to it.
requested-sum: {kk: "Сұралғаны", ru: "Запрошено", en: "Requested"}
no-payer: {kk: "Сіздің мекемеңізде төлемдер жоқ.", ru: "У вашего учреждения нет выплат.", en: "Your office has no payments."}
no-pay-lists: {kk: "Төлем тізімдері әлі жоқ.", ru: "Платёжных списков пока нет.", en: "There are no pay lists yet."}
payment-benefit: {kk: "Көмек", ru: "Помощь", en: "Benefit"}
payment-state: {kk: "Мерзімі мен жай-күйі", ru: "Срок и состояние", en: "Deadline and state"}
payment-to-send: {kk: "Төленуге тиіс", ru: "К выплате", en: "To be paid"}
