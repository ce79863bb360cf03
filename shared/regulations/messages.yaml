# Default notices for applicants and members of a body, used where a procedure has no text of its own. `values` lists the
# allowed placeholders; {at:instant}, the time of the event, is always allowed. A placeholder stands only where it needs no
# grammatical case ending. A sentence is left out if the case has no value for it. Text that people typed
# (reasons) comes last, because it may not end with a full stop.
# A message with an `sms` text is also sent by SMS, in at most 134 characters. It may use only the case's {number}, the
# applicant's deadline {due} and the office's {phone}. `message-posted` gets an SMS only if it is an expert's question.
registered:
  values: [number, "receipt:instant", "due:instant"]
  title: {kk: Өтініш тіркелді, ru: Заявление зарегистрировано, en: The application is registered}
  text:
    kk: "Құжаттарыңызды қабылдадық ({receipt:instant}). Өтінішіңіздің нөмірі – {number}. Жауап берудің соңғы мерзімі – {due:instant}."
    ru: "Мы приняли ваши документы {receipt:instant}. Номер вашего заявления – {number}. Ответим не позднее {due:instant}."
    en: "We received your documents on {receipt:instant}. Your application number is {number}. Our answer is due by {due:instant}."
registered-anew:
  values: [number, earlier, "applied:day", least, "due:instant"]
  title: {kk: Өтінішіңіз қайта қаралады, ru: Ваше заявление рассмотрят заново, en: Your application will be considered again}
  text:
    kk: "№ {earlier} істегі шешімнің күші жойылды. Өтінішіңіздің жаңа нөмірі – {number}; мекемеге келгенде осы нөмірді атаңыз. Құқықтарыңыз алғаш өтініш берген күннен есептеледі: {applied:day}. Жаңа сома {least} теңгеден кем болмайды. Жауап берудің соңғы мерзімі – {due:instant}."
    ru: "Решение по делу № {earlier} отменено. Новый номер вашего заявления – {number}; назовите его, если придёте в учреждение. Ваши права считаются со дня первого обращения: {applied:day}. Новая сумма будет не меньше {least} тенге. Ответим не позднее {due:instant}."
    en: "The decision in the case {earlier} is cancelled. The new number of your application is {number}; quote it at the counter. Your rights count from the day on which you first applied: {applied:day}. The new sum will be at least {least} tenge. Our answer is due by {due:instant}."
refusal-cancelled:
  values: [successor, reasons]
  title: {kk: Бас тартудың күші жойылды, ru: Отказ отменён, en: The refusal is cancelled}
  text:
    kk: "Өтінішіңізді № {successor} істе қайта қарап, жаңа шешімді хабарлаймыз. Қайта өтініш берудің және құжат әкелудің қажеті жоқ. Себебі: {reasons}"
    ru: "Мы рассмотрим ваше заявление заново в деле № {successor} и сообщим новое решение. Подавать заявление и приносить документы заново не нужно. Причина: {reasons}"
    en: "We will consider your application again in the case {successor}, and tell you the new decision. You need not apply or bring your documents again. Reason: {reasons}"
contract-closed-for-successor:
  values: []
  title: {kk: Бұл шартқа қол қоюдың қажеті жоқ, ru: Этот договор подписывать не нужно, en: You need not sign this contract}
  text:
    kk: "Шағымыңыз қанағаттандырылды. Жаңа шешімнен кейін жаңа шарт аласыз. Сізге берілгені оған дейін сақталады."
    ru: "Ваша жалоба удовлетворена. После нового решения вы получите новый договор. То, что вам предоставили, до тех пор сохраняется за вами."
    en: "Your complaint has succeeded. You will get a new contract after the new decision. Until then, what you were granted is kept for you."
lapsed-grant-cancelled:
  values: [successor, reasons]
  title: {kk: Шешім қайта қабылданады, ru: Решение примут заново, en: The decision will be made again}
  text:
    kk: "Өтінішіңізді № {successor} істе қайта қарап, жаңа шешімді хабарлаймыз. Бұрынғы шарт жасалмағандықтан, ол бойынша берілетіні басқаға өтіп кетуі мүмкін. Қайта өтініш берудің қажеті жоқ. Себебі: {reasons}"
    ru: "Мы рассмотрим ваше заявление заново в деле № {successor} и сообщим новое решение. Прежний договор не был заключён, поэтому предназначенное вам могло перейти к другим. Подавать заявление заново не нужно. Причина: {reasons}"
    en: "We will consider your application again in the case {successor}, and tell you the new decision. The earlier contract was not concluded, so what it offered may have gone to others. You need not apply again. Reason: {reasons}"
grant-cancelled:
  values: [successor, reasons]
  title: {kk: Шешім қайта қабылданады, ru: Решение примут заново, en: The decision will be made again}
  text:
    kk: "Өтінішіңізді № {successor} істе қайта қарап, жаңа шешімді хабарлаймыз. Оған дейін бұрын берілгеннің бәрі сақталады, ал жаңа шешім бұрынғыдан кем бермейді. Қайта өтініш берудің қажеті жоқ. Себебі: {reasons}"
    ru: "Мы рассмотрим ваше заявление заново в деле № {successor} и сообщим новое решение. До тех пор всё, что вы получаете, сохраняется, а новое решение не даст меньше прежнего. Подавать заявление заново не нужно. Причина: {reasons}"
    en: "We will consider your application again in the case {successor}, and tell you the new decision. Until then you keep what you receive, and the new decision will not give less. You need not apply again. Reason: {reasons}"
registration-corrected:
  values: [field]
  title: {kk: Тіркеу деректері түзетілді, ru: Исправлены данные регистрации, en: The registration was corrected}
  text:
    kk: "Кеңсе тіркеу кезінде кеткен қатені түзетті. Түзетілгені: {field}."
    ru: "Канцелярия исправила ошибку регистрации. Исправлено: {field}."
    en: "The chancellery corrected a mistake in the registration. Corrected: {field}."
check-admitted:
  values: [number, body, ground, reasons, protocol, "protocol_day:day"]
  title: {kk: Өтініш қарауға жіберілді, ru: Заявление допущено к рассмотрению, en: The application is admitted}
  text:
    kk: "Құжаттар тексерілді. Жоба отырыста қаралады. Қарайтын орган: {body}. Өтініш нөмірі: {number}."
    ru: "Документы проверены. Проект будет рассмотрен на заседании. Его рассмотрит: {body}. Номер заявления: {number}."
    en: "The documents were checked. The project will be considered at a sitting. Considered by: {body}. Number of the application: {number}."
check-refused:
  values: [number, body, ground, reasons, protocol, "protocol_day:day"]
  title: {kk: Бас тарту туралы дәлелді жауап, ru: Мотивированный ответ об отказе, en: Refusal with its reasons}
  text:
    kk: "Сізге мемлекеттік қызмет көрсетуден бас тартылды. Өтініш нөмірі: {number}. Негізі: {ground}. Себептері: {reasons}"
    ru: "Вам отказано в оказании государственной услуги. Номер заявления: {number}. Основание: {ground}. Причины: {reasons}"
    en: "You were refused the public service. Number of the application: {number}. Ground: {ground}. Reasons: {reasons}"
  sms: &decision-sms
    kk: "{number}: ісіңіз бойынша шешім қабылданды. Оны жеке кабинеттен немесе мекемеден алыңыз. Тел. {phone}"
    ru: "{number}: по вашему делу принято решение. Получите его в личном кабинете или в учреждении. Тел. {phone}"
    en: "{number}: a decision was made in your case. Get it in your cabinet or at the office. Tel. {phone}"
fee-unpaid:
  values: [number]
  title: {kk: Қызмет ақысы төленбеген, ru: Услуга не оплачена, en: The fee is not paid}
  text:
    kk: "Төлем шлюзі № {number} өтініш бойынша төлемді таппады. Қызмет ақысын төлеңіз; төлеп қойған болсаңыз, түбіртекті бізге көрсетіңіз. Сомасы өтініш бетінде жазылған."
    ru: "Платёжный шлюз не нашёл оплату по заявлению № {number}. Оплатите услугу, а если уже оплатили, покажите нам квитанцию. Сумма указана на странице заявления."
    en: "The payment gateway found no payment for application {number}. Please pay the fee or, if you have paid it, show us the receipt. The amount is on the application's page."
materials-sent:
  values: [number, institute]
  title: {kk: Материалдар сараптамаға жіберілді, ru: Материалы направлены на экспертизу, en: The materials were sent for expert review}
  text:
    kk: "Сараптама жүргізетін ұйым: {institute}. Өтініш нөмірі: {number}."
    ru: "Экспертизу проводит: {institute}. Номер заявления: {number}."
    en: "The expert review is carried out by: {institute}. Number of the application: {number}."
report-filed:
  values: [action, outcome, findings]
  title: {kk: Қорытынды берілді, ru: Дано заключение, en: A report was filed}
  text:
    kk: "{action}. Нәтижесі: {outcome}. {findings}"
    ru: "{action}. Результат: {outcome}. {findings}"
    en: "{action}. Result: {outcome}. {findings}"
report-corrected:
  values: [action, outcome, findings, reason]
  title: {kk: Қорытынды түзетілді, ru: Заключение исправлено, en: A report was corrected}
  text:
    kk: "{action}. Нәтижесі: {outcome}. {findings} Түзету себебі: {reason}"
    ru: "{action}. Результат: {outcome}. {findings} Причина исправления: {reason}"
    en: "{action}. Result: {outcome}. {findings} Why it was corrected: {reason}"
expertise-concluded:
  values: [number, institute, body]
  title: {kk: Сараптама аяқталды, ru: Экспертиза завершена, en: The expert review is complete}
  text:
    kk: "Қорытынды шешім қабылдайтын органға берілді. Шешім қабылдайтын орган: {body}. Өтініш нөмірі: {number}."
    ru: "Заключение передано органу, принимающему решение. Решение примет: {body}. Номер заявления: {number}."
    en: "The conclusion was sent to the deciding body: {body}. Number of the application: {number}."
expertise-corrected:
  values: [number, institute, body]
  title: {kk: Сараптама қорытындысы түзетілді, ru: Заключение экспертизы исправлено, en: The experts' conclusion was corrected}
  text:
    kk: "Қорытындының жаңа нұсқасын берген ұйым: {institute}. Өтініш нөмірі: {number}."
    ru: "Новую редакцию заключения представил: {institute}. Номер заявления: {number}."
    en: "A later version was filed by: {institute}. Number of the application: {number}."
sitting-scheduled:
  values: [body, "starts_at:instant", place]
  title: {kk: Өтініш отырыстың күн тәртібіне енгізілді, ru: Заявление включено в повестку дня заседания, en: The application is on the agenda of a sitting}
  text:
    kk: "{body} өтінішіңізді отырыста қарайды. Отырыс уақыты – {starts_at:instant}, өтетін орны – {place}."
    ru: "{body} рассмотрит ваше заявление {starts_at:instant}. Место заседания – {place}."
    en: "{body}: your application will be considered on {starts_at:instant}. Place of the sitting: {place}."
sitting-postponed:
  values: [body, "starts_at:instant", place]
  title: {kk: Отырыс уақыты өзгерді, ru: Заседание перенесено, en: The sitting was moved}
  text:
    kk: "{body} өтінішіңізді басқа уақытта қарайды. Отырыстың жаңа уақыты – {starts_at:instant}, өтетін орны – {place}."
    ru: "{body} рассмотрит ваше заявление в другое время – {starts_at:instant}. Место заседания – {place}."
    en: "{body}: your application will now be considered on {starts_at:instant}. Place of the sitting: {place}."
unscheduled-cancelled:
  title: {kk: Отырыс өткізілмейді, ru: Заседание отменено, en: The sitting was cancelled}
  text:
    kk: Өтініш басқа отырыстың күн тәртібіне енгізіледі.
    ru: Заявление будет включено в повестку дня другого заседания.
    en: The application will be put on the agenda of another sitting.
unscheduled-postponed:
  title: {kk: Отырыс кейінге қалдырылды, ru: Заседание отложено, en: The sitting was postponed}
  text:
    kk: Жаңа күні әлі белгіленген жоқ, ол туралы қосымша хабарланады.
    ru: Новая дата ещё не назначена, о ней будет сообщено дополнительно.
    en: No new date is set yet. You will be notified of it.
unscheduled-no-quorum:
  title: {kk: Отырыс кворум болмағандықтан өтпеді, ru: Заседание не состоялось из-за отсутствия кворума, en: The sitting had no quorum}
  text:
    kk: Өтініш басқа отырыстың күн тәртібіне енгізіледі.
    ru: Заявление будет включено в повестку дня другого заседания.
    en: The application will be put on the agenda of another sitting.
unscheduled-taken-off:
  title: {kk: Өтініш күн тәртібінен алынды, ru: Заявление снято с повестки дня заседания, en: The application was taken off the agenda}
  text:
    kk: Өтініш басқа отырыстың күн тәртібіне енгізіледі.
    ru: Заявление будет включено в повестку дня другого заседания.
    en: The application will be put on the agenda of another sitting.
heard-again:
  title: {kk: Өтініш қайта қаралады, ru: Заявление рассмотрят повторно, en: The application will be heard again}
  text:
    kk: Өтініш келесі отырыстардың бірінде қайта қаралады. Шешім қабылдау мерзімі өзгермейді.
    ru: Заявление ещё раз рассмотрят на одном из следующих заседаний. Срок принятия решения не меняется.
    en: The application will be heard again at a later sitting. The deadline for the decision does not change.
refusal-intended:
  values: [number, "until:instant", ground, reasons]
  title: {kk: Сізге бас тартылуы мүмкін. Қарсылық білдіре аласыз, ru: Вам могут отказать. Вы можете возразить, en: We intend to refuse. You may object}
  text:
    kk: "Біз № {number} өтініш бойынша бас тартуды жоспарлап отырмыз. Бұл түпкілікті шешім емес. Қарсылық білдірудің соңғы мерзімі: {until:instant}. Келіспесеңіз, жеке кабинетте «Қарсылық білдіру» батырмасын басыңыз немесе құжат тапсырған жерге келіп, жазбаша не ауызша айтыңыз. Негізі: {ground}. Себептері: {reasons}"
    ru: "Мы намерены отказать по заявлению № {number}. Это не окончательное решение. Последний срок для возражения: {until:instant}. Если вы не согласны, нажмите «Возразить» в личном кабинете или придите туда, где подавали документы, и возразите письменно или устно. Основание: {ground}. Причины: {reasons}"
    en: "We intend to refuse application {number}. This is not the final decision. You may object until {until:instant}. If you disagree, press “Object” in your cabinet, or come to the counter and object in writing or in person. Ground: {ground}. Reasons: {reasons}"
  sms: &hearing-sms
    kk: "{number}: алдын ала шешім бар. Қарсылық білдіре аласыз. Соңғы мерзім: {due}. Тел. {phone}"
    ru: "{number}: есть предварительное решение. Вы можете возразить. Крайний срок: {due}. Тел. {phone}"
    en: "{number}: there is a preliminary decision. You may object. Deadline: {due}. Tel. {phone}"
revocation-intended:
  values: [number, debt, "until:instant", reasons]
  title: {kk: "Сізге берілгеннің күші жойылуы мүмкін. Қарсылық білдіре аласыз", ru: "Назначенное вам могут отменить. Вы можете возразить", en: "We intend to cancel your grant. You may object"}
  text:
    kk: "Біз № {number} өтініш бойынша құжаттарды көрінеу жалған деп санаймыз және берілгеннің күшін жоюды жоспарлап отырмыз. Онда төленгенді қайтару қажет болады. Бүгінгі күні бұл ең көбі {debt} теңге. Бұл түпкілікті шешім емес. Қарсылықты жеке кабинеттен немесе құжат тапсырған жерде білдірудің соңғы мерзімі: {until:instant}. Себептері: {reasons}"
    ru: "Мы считаем документы по заявлению № {number} заведомо ложными и намерены отменить назначенное. Тогда выплаченное придётся вернуть. На сегодня это не более {debt} тенге. Это не окончательное решение. Последний срок для возражения в личном кабинете или при личном обращении: {until:instant}. Причины: {reasons}"
    en: "We believe that the documents of application {number} were knowingly false, and intend to cancel the grant. You would then have to repay what was paid. As of today, that is at most {debt} tenge. This is not the final decision. You may object until {until:instant}, in your cabinet or at the counter. Reasons: {reasons}"
  sms: *hearing-sms
reduction-intended:
  values: [number, sum, debt, "until:instant", reasons]
  title: {kk: "Көмегіңіз азаюы мүмкін. Қарсылық білдіре аласыз", ru: "Помощь могут уменьшить. Вы можете возразить", en: "We intend to reduce your benefit. You may object"}
  text:
    kk: "Біз № {number} өтініш бойынша көмекті қайта есептеуді жоспарлап отырмыз. Төлемдер мынадай болады: {sum}. Онда төленген ақшадан {debt} теңгені қайтару қажет болады. Шешімге дейін көмектің мөлшері өзгермейді. Көмек азайтылса, артық төленгенді қайтару қажет болады. Бұл түпкілікті шешім емес. Кабинетте не мекемеде қарсылық білдіру мерзімі: {until:instant}. Себептері: {reasons}"
    ru: "Мы намерены пересчитать помощь по заявлению № {number}. Выплаты станут такими: {sum}. Тогда из уже выплаченного придётся вернуть {debt} тенге. До решения размер помощи не меняется. Если помощь уменьшат, лишнее придётся вернуть. Это не окончательное решение. Возразить в кабинете или в учреждении можно до этого срока: {until:instant}. Причины: {reasons}"
    en: "We intend to recalculate the benefit under application {number}. The payments would be: {sum}. You would have to repay {debt} tenge of what was already paid. The sums do not change until the decision. If the benefit is reduced, you must repay the excess. This is not the final decision. You may object until {until:instant}, in your cabinet or at the counter. Reasons: {reasons}"
  sms: *hearing-sms
reduction-dropped:
  title: {kk: "Көмегіңіз азаймайды", ru: "Помощь не уменьшится", en: "Your benefit is not reduced"}
  text:
    kk: "Біз төлемдерді өзгертпеу туралы шешім қабылдадық."
    ru: "Мы решили не менять выплаты."
    en: "We have decided to leave the payments as they are."
revocation-dropped:
  title: {kk: "Сізге берілгені күшінде қалады", ru: "Назначенное вам остаётся в силе", en: "Your grant stays in force"}
  text:
    kk: "Біз оның күшін жоймау туралы шешім қабылдадық."
    ru: "Мы решили его не отменять."
    en: "We have decided not to cancel it."
grant-revoked:
  values: [number, law, reasons]
  title: {kk: "Сізге берілгеннің күші жойылды", ru: "Назначенное вам отменено", en: "Your grant is cancelled"}
  text:
    kk: "Құжаттар көрінеу жалған болғандықтан, № {number} өтініш бойынша берілгеннің күші жойылды. Бұдан былай ештеңе төленбейді, төленгені қайтарылуға тиіс. Негізі: {law}. Себептері: {reasons}"
    ru: "Назначенное по заявлению № {number} отменено, так как документы были заведомо ложными. Выплат больше не будет, а выплаченное подлежит возврату. Основание: {law}. Причины: {reasons}"
    en: "The grant on application {number} is cancelled, because its documents were knowingly false. Nothing more is paid, and what was paid must be repaid. Legal basis: {law}. Reasons: {reasons}"
  sms: *decision-sms
report-asked:
  values: [obligation, "due:instant"]
  title: {kk: "Есеп тапсыратын уақыт келді", ru: "Пора сдать отчёт", en: "Your report is due"}
  text:
    kk: "Міндеттеме: {obligation}. Оның орындалуы туралы есеп тапсырыңыз. Соңғы мерзімі: {due:instant}."
    ru: "Обязательство: {obligation}. Сдайте отчёт о его исполнении. Последний срок: {due:instant}."
    en: "Obligation: {obligation}. Please report on it. The deadline is {due:instant}."
  sms: &report-sms
    kk: "{number}: есеп тапсыру керек. Соңғы мерзім: {due}. Тел. {phone}"
    ru: "{number}: нужно сдать отчёт. Крайний срок: {due}. Тел. {phone}"
    en: "{number}: please hand in your report. Deadline: {due}. Tel. {phone}"
report-overdue:
  values: [obligation, "due:instant"]
  title: {kk: "Есебіңіз бізге түскен жоқ", ru: "Мы не получили ваш отчёт", en: "We have not received your report"}
  text:
    kk: "Міндеттеме: {obligation}. Көрсетілген мерзім: {due:instant}. Есепті әлі де тапсыруға болады. Әйтпесе басшы сізді тыңдағаннан кейін талап қоя алады."
    ru: "Обязательство: {obligation}. Указанный срок: {due:instant}. Отчёт ещё можно сдать. Иначе руководитель, заслушав вас, может предъявить требование."
    en: "Obligation: {obligation}. The stated deadline was {due:instant}. You can still hand the report in. Otherwise the head may make a demand, after hearing you."
report-received:
  values: [obligation]
  title: {kk: "Есебіңіз түсті", ru: "Ваш отчёт получен", en: "Your report was received"}
  text:
    kk: "Міндеттеме: {obligation}. Тексеру нәтижесін хабарлаймыз."
    ru: "Обязательство: {obligation}. О результате проверки мы сообщим."
    en: "Obligation: {obligation}. We will tell you the result of our check."
report-entered:
  values: [obligation]
  title: {kk: "Қызметкер есеп енгізді", ru: "Сотрудник внёс отчёт", en: "An official has entered a report"}
  text:
    kk: "Міндеттеме: {obligation}. Енгізілген мәліметтерді жеке кабинеттен немесе мекемеден көре аласыз."
    ru: "Обязательство: {obligation}. Внесённые сведения можно посмотреть в личном кабинете или в учреждении."
    en: "Obligation: {obligation}. You can read it in your cabinet or at the office."
return-asked:
  values: [obligation, sum]
  title: {kk: "Есеп бойынша ақша қайтару керек", ru: "По отчёту нужно вернуть деньги", en: "By the report, there is money to return"}
  text:
    kk: "Міндеттеме: {obligation}. Есеп тіркелді, ондағы мәліметтер бойынша {sum} теңгені қайтару керек. Бұл талап емес: ақша қайтарылса, есепті қабылдауға болады. Есепті жеке кабинеттен немесе мекемеден көре аласыз; онда қате болса, бізге хабарлаңыз."
    ru: "Обязательство: {obligation}. Отчёт зарегистрирован, по его данным нужно вернуть {sum} тенге. Это не требование: после возврата отчёт можно будет принять. Отчёт можно посмотреть в личном кабинете или в учреждении; если в нём ошибка, сообщите нам."
    en: "Obligation: {obligation}. The report is recorded, and its figures leave {sum} tenge to return. This is not a demand: once the money is back, the report can be accepted. You can read the report in your cabinet or at the office; tell us if it has a mistake."
  sms:
    kk: "{number}: есебіңіз бойынша хабарлама бар. Жеке кабинетті ашыңыз немесе мекемеге хабарласыңыз. Тел. {phone}"
    ru: "{number}: есть сообщение по вашему отчёту. Откройте личный кабинет или обратитесь в учреждение. Тел. {phone}"
    en: "{number}: there is a notice about your report. Open your cabinet or contact the office. Tel. {phone}"
report-accepted:
  values: [obligation]
  title: {kk: "Есеп қабылданды", ru: "Отчёт принят", en: "The report is accepted"}
  text:
    kk: "Міндеттеме: {obligation}. Ол осы кезең үшін орындалды."
    ru: "Обязательство: {obligation}. За этот период оно исполнено."
    en: "Obligation: {obligation}. It is met for this period."
report-returned:
  values: [obligation, "due:instant", reason]
  title: {kk: "Есеп пысықтауға қайтарылды", ru: "Отчёт возвращён на доработку", en: "Your report needs corrections"}
  text:
    kk: "Міндеттеме: {obligation}. Есепті түзетіп, қайта тапсырыңыз. Соңғы мерзім: {due:instant}. Себебі: {reason}"
    ru: "Обязательство: {obligation}. Исправьте отчёт и сдайте его заново. Крайний срок: {due:instant}. Причина: {reason}"
    en: "Obligation: {obligation}. Please correct the report and hand it in again. The deadline is {due:instant}. Reason: {reason}"
  sms: *report-sms
report-breached:
  values: [obligation, reason]
  title: {kk: "Есеп бойынша бұзушылық анықталды", ru: "По отчёту выявлено нарушение", en: "The report shows a breach"}
  text:
    kk: "Міндеттеме: {obligation}. Бұл әлі талап емес. Талап қойылатын болса, алдымен сізді тыңдаймыз. Себебі: {reason}"
    ru: "Обязательство: {obligation}. Это ещё не требование. Если до него дойдёт, вас сначала заслушают. Причина: {reason}"
    en: "Obligation: {obligation}. This is not a demand. If one follows, you will be heard first. Reason: {reason}"
report-excused:
  values: [obligation, reason]
  title: {kk: "Тексеру талапсыз жабылды", ru: "Проверка закрыта без требования", en: "The review is closed without a demand"}
  text:
    kk: "Міндеттеме: {obligation}. Осы кезең үшін ештеңе істеудің қажеті жоқ. Себебі: {reason}"
    ru: "Обязательство: {obligation}. За этот период ничего делать не нужно. Причина: {reason}"
    en: "Obligation: {obligation}. You need do nothing for this period. Reason: {reason}"
report-reopened:
  values: [obligation, reason]
  title: {kk: "Тексеру қайта ашылды", ru: "Проверка возобновлена", en: "The review is reopened"}
  text:
    kk: "Міндеттеме: {obligation}. Оны тексеру қате жабылған. Себебі: {reason}"
    ru: "Обязательство: {obligation}. Его проверку закрыли по ошибке. Причина: {reason}"
    en: "Obligation: {obligation}. Its review was closed by mistake. Reason: {reason}"
report-extended:
  values: [obligation, "day:day", reason]
  title: {kk: "Есеп мерзімі ұзартылды", ru: "Срок отчёта продлён", en: "You have more time for the report"}
  text:
    kk: "Міндеттеме: {obligation}. Жаңа соңғы күн: {day:day}. Себебі: {reason}"
    ru: "Обязательство: {obligation}. Новый последний день: {day:day}. Причина: {reason}"
    en: "Obligation: {obligation}. The new last day is {day:day}. Reason: {reason}"
demand-intended:
  values: [number, sum, "since:day", "until:instant", reasons]
  title: {kk: "Сізге талап қойылуы мүмкін. Қарсылық білдіре аласыз", ru: "Вам могут предъявить требование. Вы можете возразить", en: "We intend to make a demand. You may object"}
  text:
    kk: "№ {number} өтініш бойынша алдын ала шешім бар. Біз {sum} теңгені қайтаруды талап етпекпіз. Көмекті мына күннен тоқтатып, содан бергі кезең үшін төленгенді қайтаруды талап етпекпіз: {since:day}. Жеке кабинетте немесе өзіңіз келіп қарсылық білдірудің соңғы мерзімі: {until:instant}. Себептері: {reasons}"
    ru: "По заявлению № {number} есть предварительное решение. Мы намерены потребовать вернуть {sum} тенге. Мы намерены прекратить помощь с {since:day} и потребовать выплаченное за время с этого дня. Последний срок для возражения в личном кабинете или при личном обращении: {until:instant}. Причины: {reasons}"
    en: "There is a preliminary decision on application {number}. We intend to demand {sum} tenge back. We intend to stop the benefit from {since:day}, and to claim what was paid for the time since. You may object until {until:instant}, in your cabinet or at the counter. Reasons: {reasons}"
  sms: *hearing-sms
demand-dropped:
  title: {kk: "Хабарланған талап қойылмайды", ru: "Объявленное требование не предъявят", en: "The announced demand is dropped"}
  text:
    kk: "Тыңдау аяқталды. Ол бойынша ештеңе қайтарудың қажеті жоқ."
    ru: "Заслушивание завершено. Возвращать по нему ничего не нужно."
    en: "The hearing is over. You do not have to repay anything because of it."
repayment-demanded:
  values: [number, sum, "due:instant", "since:day", reasons]
  title: {kk: "Сізге талап қойылды", ru: "Вам предъявлено требование", en: "We have made a demand"}
  text:
    kk: "№ {number} өтініш бойынша шешім қабылданды. Сіз {sum} теңгені қайтаруға тиіссіз. Соңғы мерзімі: {due:instant}. Көмек мына күннен тоқтатылады: {since:day}. Себептері: {reasons}"
    ru: "По заявлению № {number} принято решение. Вы должны вернуть {sum} тенге. Последний срок: {due:instant}. Помощь прекращается с {since:day}. Причины: {reasons}"
    en: "A decision was made on application {number}. You must return {sum} tenge. The deadline is {due:instant}. The benefit stops from {since:day}. Reasons: {reasons}"
  sms:
    kk: "{number}: шешім қабылданды, ол кабинетте және мекемеде. Орындау мерзімі: {due}. Тел. {phone}"
    ru: "{number}: принято решение, оно в кабинете и в учреждении. Исполнить до {due}. Тел. {phone}"
    en: "{number}: a decision is in your cabinet and at the office. Comply by {due}. Tel. {phone}"
demand-withdrawn:
  values: [reason]
  title: {kk: "Талап кері қайтарып алынды", ru: "Требование отозвано", en: "The demand is withdrawn"}
  text:
    kk: "Ол бойынша ештеңе қайтарудың қажеті жоқ. Себебі: {reason}"
    ru: "Возвращать по нему ничего не нужно. Причина: {reason}"
    en: "You do not have to repay anything because of it. Reason: {reason}"
demand-lifted:
  values: [sum]
  title: {kk: "Талап есептен алынды", ru: "Требование снято с учёта", en: "The demand is lifted"}
  text:
    kk: "{sum} теңге талабы енді есепке алынбайды. Артық қайтарған ақшаңыз болса, ол сізге қайта төленеді."
    ru: "Требование на {sum} тенге больше не учитывается. Если вы вернули лишнее, эти деньги выплатят обратно."
    en: "The demand for {sum} tenge no longer counts. Anything that you repaid in excess will be refunded."
contract-closed-for-revocation:
  title: {kk: "Шарт жабылды", ru: "Договор закрыт", en: "The contract is closed"}
  text:
    kk: "Оң шешімнің күші жойылғандықтан, оған енді қол қоюға болмайды."
    ru: "Подписать его больше нельзя, так как положительное решение отменено."
    en: "It can no longer be signed, because the decision in your favour is cancelled."
announcement-delivered:
  values: ["told_at:day", "until:instant"]
  title: {kk: Қарсылық білдіру мерзімі нақтыланды, ru: Уточнён срок для возражения, en: Your time to object was confirmed}
  text:
    kk: "Алдын ала шешімді алған күніңіз: {told_at:day}. Қарсылық білдірудің соңғы мерзімі: {until:instant}. Оны жеке кабинеттен немесе құжат тапсырған жерде беруге болады."
    ru: "День, когда вы получили предварительное решение: {told_at:day}. Последний срок для возражения: {until:instant}. Возразить можно в личном кабинете или там, где вы подавали документы."
    en: "The preliminary decision reached you on {told_at:day}. You may object until {until:instant}, in your cabinet or at the counter."
objection-received:
  title: {kk: Қарсылығыңыз тіркелді, ru: Ваше возражение получено, en: Your objection was received}
  text:
    kk: Ол шешім қабылдайтын қызметкерге жіберілді. Шешім туралы сізге хабарлаймыз.
    ru: Оно направлено сотруднику, который принимает решение. О решении мы вам сообщим.
    en: It was sent to the official who decides. We will tell you the decision.
hearing-waived:
  title: {kk: Сіз қосымша айтарыңыз жоқ екенін хабарладыңыз, ru: "Вы сообщили, что вам нечего добавить", en: You said that you have nothing to add}
  text:
    kk: Шешім қарсылық білдіру мерзімі бітпей-ақ қабылдануы мүмкін. Оған шағым беру құқығыңыз сақталады.
    ru: Решение могут принять, не дожидаясь конца срока для возражения. Право обжаловать его у вас остаётся.
    en: The decision may be made before the time to object is over. You keep the right to complain of it.
protocol-reopened:
  title: {kk: Отырыс хаттамасы түзетілді, ru: Протокол заседания исправлен, en: The protocol of the sitting was corrected}
  text:
    kk: Хаттама қайта ресімделеді, оған қайта қол қойылады.
    ru: Протокол будет оформлен и подписан заново.
    en: The protocol will be drawn up and signed again.
approve-protocol-granted:
  values: [number, body, ground, reasons, protocol, "protocol_day:day", awarded, requested, points, place]
  title: {kk: Оң шешім қабылданды, ru: Принято положительное решение, en: A positive decision was taken}
  text:
    kk: "{body} өтінішіңізді қанағаттандыру туралы шешім қабылдады. Жинаған балыңыз: {points}, алған орныңыз: {place}. Бөлінген сома: {awarded} теңге (сұралғаны: {requested} теңге). Хаттама: {protocol_day:day}, № {protocol}. Өтініш нөмірі: {number}."
    ru: "Принято решение удовлетворить ваше заявление. Ваши баллы: {points}, место: {place}. Выделенная сумма: {awarded} тенге (запрошено: {requested} тенге). Решение принял орган: {body}. Протокол от {protocol_day:day} № {protocol}. Номер заявления: {number}."
    en: "Your application was approved. Your points: {points}, place: {place}. Sum granted: {awarded} tenge (requested: {requested} tenge). Decided by: {body}. Protocol of {protocol_day:day}, no. {protocol}. Number of the application: {number}."
  sms: *decision-sms
approve-protocol-refused:
  values: [number, body, ground, reasons, protocol, "protocol_day:day"]
  title: {kk: Бас тарту туралы дәлелді жауап, ru: Мотивированный ответ об отказе, en: Refusal with its reasons}
  text:
    kk: "{body} өтінішіңізді қанағаттандырудан бас тарту туралы шешім қабылдады. Хаттама: {protocol_day:day}, № {protocol}. Өтініш нөмірі: {number}. Негізі: {ground}. Себептері: {reasons}"
    ru: "В удовлетворении вашего заявления отказано. Решение принял орган: {body}. Протокол от {protocol_day:day} № {protocol}. Номер заявления: {number}. Основание: {ground}. Причины: {reasons}"
    en: "Your application was refused. Decided by: {body}. Protocol of {protocol_day:day}, no. {protocol}. Number of the application: {number}. Ground: {ground}. Reasons: {reasons}"
  sms: *decision-sms
determine-granted:
  values: [number, body, ground, reasons, protocol, "protocol_day:day", what, sum, months, reckoning, limit, goods, last, renew, awarded, requested, points, place]
  title: {kk: Оң шешім қабылданды, ru: Принято положительное решение, en: A positive decision was taken}
  text:
    kk: "Сізге мемлекеттік қызмет көрсету туралы шешім қабылданды. Жинаған балыңыз: {points}, алған орныңыз: {place}. Бөлінген сома: {awarded} теңге (сұралғаны: {requested} теңге). Көмек: {what}, мөлшері: {sum}. Қай айлар үшін: {months}. Есебі: {reckoning}. Неге бұдан көп емес: {limit}. Заттай түрде: {goods}. Берілді: {what}, соңғы күні: {last}. Қайта өтініш қабылдана бастайтын күн: {renew}. Шешім қабылдаған: {body}. Өтініш нөмірі: {number}. Түсіндірме: {reasons}"
    ru: "Принято решение оказать вам государственную услугу. Ваши баллы: {points}, место: {place}. Выделенная сумма: {awarded} тенге (запрошено: {requested} тенге). Помощь: {what}, размер: {sum}. За какие месяцы: {months}. Расчёт: {reckoning}. Почему не больше: {limit}. В натуральной форме: {goods}. Выдано: {what}, последний день действия: {last}. Снова подать заявление можно с этого дня: {renew}. Решение принял: {body}. Номер заявления: {number}. Объяснение: {reasons}"
    en: "It was decided to provide the public service to you. Your points: {points}, place: {place}. Sum granted: {awarded} tenge (requested: {requested} tenge). Benefit: {what}, amount: {sum}. For the months: {months}. Calculation: {reckoning}. Why not more: {limit}. In goods: {goods}. You were granted: {what}, last day: {last}. You can apply for it again from: {renew}. Decided by: {body}. Number of the application: {number}. Explanation: {reasons}"
  sms: *decision-sms
determine-refused:
  values: [number, body, ground, reasons, protocol, "protocol_day:day"]
  title: {kk: Бас тарту туралы дәлелді жауап, ru: Мотивированный ответ об отказе, en: Refusal with its reasons}
  text:
    kk: "Сізге мемлекеттік қызмет көрсетуден бас тартылды. Өтініш нөмірі: {number}. Негізі: {ground}. Себептері: {reasons}"
    ru: "Вам отказано в оказании государственной услуги. Номер заявления: {number}. Основание: {ground}. Причины: {reasons}"
    en: "You were refused the public service. Number of the application: {number}. Ground: {ground}. Reasons: {reasons}"
  sms: *decision-sms
payment-made:
  values: [sum, account]
  title: {kk: Ақша банкке жіберілді, ru: Деньги отправлены в банк, en: The money was sent to the bank}
  text:
    kk: "Банкке {sum} теңге жібердік. Шоттың соңғы таңбалары – {account}. Ақша түспесе немесе шот сіздікі болмаса, мекемеге хабарласыңыз."
    ru: "Мы отправили в банк {sum} тенге. Номер счёта оканчивается на {account}. Если деньги не поступят или счёт не ваш, обратитесь в учреждение."
    en: "We sent {sum} tenge to the bank. The account ends in {account}. If the money does not arrive or the account is not yours, contact the department."
payment-in-cash:
  values: [sum]
  title: {kk: Ақша қолма-қол беруге жіберілді, ru: Деньги направлены на выдачу наличными, en: The money was released for payment in cash}
  text:
    kk: "Сізге {sum} теңге беріледі. Оны қайдан және қашан алуға болатынын мекемеден біліңіз."
    ru: "Вам выдадут {sum} тенге. Где и когда их получить, узнайте в учреждении."
    en: "You will be given {sum} tenge. Ask the department where and when to collect it."
payment-recorded:
  values: [sum]
  title: {kk: Мекеме төлемді жібергенін белгіледі, ru: Учреждение отметило отправку выплаты, en: The department recorded that it sent a payment}
  text:
    kk: "Мекеменің жазбасы бойынша сізге {sum} теңге жіберілді. Ақшаны алмасаңыз, мекемеге хабарласыңыз."
    ru: "По записи учреждения, вам отправлено {sum} тенге. Если вы не получите деньги, обратитесь в учреждение."
    en: "By its record, {sum} tenge was sent to you. If you do not receive it, contact the department."
payment-confirmed:
  values: [sum, "day:day"]
  title: {kk: Ақша төленді, ru: Деньги выплачены, en: The money was paid}
  text:
    kk: "Қазынашылық сізге {sum} теңге төленгенін растады (төлем күні: {day:day}). Ақшаны алмасаңыз, мекемеге хабарласыңыз."
    ru: "Казначейство подтвердило, что {day:day} вам выплачено {sum} тенге. Если вы не получили деньги, обратитесь в учреждение."
    en: "The treasury confirmed that {sum} tenge was paid to you on {day:day}. If you did not receive it, contact the department."
grant-payment-returned:
  values: [sum]
  title: {kk: Банк грант сомасын қайтарды, ru: Банк вернул сумму гранта, en: The bank returned the grant}
  text:
    kk: "{sum} теңге сізге жетпеді. Грант сақталады. Шотыңызды нақтылау үшін мекемеге хабарласыңыз."
    ru: "До вас не дошло {sum} тенге. Грант за вами сохраняется. Обратитесь в учреждение, чтобы уточнить счёт."
    en: "{sum} tenge didn't reach you. The grant stays due. Contact the department to check your account."
  sms: &returned-sms
    kk: "{number}: банк төлемді қайтарды. Шотыңызды тексеру үшін мекемеге хабарласыңыз. Тел. {phone}"
    ru: "{number}: банк вернул выплату. Обратитесь в учреждение, чтобы проверить счёт. Тел. {phone}"
    en: "{number}: the bank returned a payment. Contact the office to check your account. Tel. {phone}"
grant-paid:
  values: [sum, "day:day"]
  title: {kk: "Грант төленді", ru: "Грант выплачен", en: "The grant was paid"}
  text:
    kk: "Мекеменің жазбасы бойынша сізге {sum} теңге төленді (төлем күні: {day:day}). Ақша түспесе, мекеме басшысына хабарлаңыз."
    ru: "Учреждение записало, что {day:day} вам выплачено {sum} тенге. Если вы не получили деньги, сообщите руководителю учреждения."
    en: "The office recorded that {sum} tenge was paid to you on {day:day}. If you did not receive it, tell its head."
grant-ordered-again:
  values: [sum]
  title: {kk: "Грантқа жаңа төлем тапсырмасы берілді", ru: "На грант выдано новое платёжное поручение", en: "The grant was ordered again"}
  text:
    kk: "Сізге {sum} теңге төлеуге тапсырма берілді."
    ru: "Выдано поручение выплатить вам {sum} тенге."
    en: "A payment of {sum} tenge to you was ordered."
grant-record-reversed:
  values: [sum, owed]
  title: {kk: "Грант туралы жазба түзетілді", ru: "Запись о гранте исправлена", en: "A record about your grant was corrected"}
  text:
    kk: "Мекеме қате жазбаның күшін жойды. Төленді деп есептелетіні: {sum} теңге. Қайтарылуға тиіс сома: {owed} теңге."
    ru: "Учреждение отменило ошибочную запись. Выплаченным считается {sum} тенге. Подлежит возврату {owed} тенге."
    en: "The office reversed a mistaken record. {sum} tenge now counts as paid. {owed} tenge remains to be repaid."
grant-owed:
  values: [sum]
  title: {kk: "Шарт бойынша берешек бар", ru: "По договору возник долг", en: "You owe money under the contract"}
  text:
    kk: "Берешек: {sum} теңге. Күшін жою туралы шағым қаралып жатқанда, ол талап етілмейді."
    ru: "Долг: {sum} тенге. Пока рассматривается жалоба на отмену, его не требуют."
    en: "The debt is {sum} tenge. It is not collected while a complaint about a cancellation is open."
grant-restored:
  title: {kk: "Шарт қалпына келтірілді", ru: "Договор восстановлен", en: "Your contract is restored"}
  text:
    kk: "Шарт қайтадан күшінде. Оның күші жойылғаны үшін ештеңе қайтарудың қажеті жоқ."
    ru: "Договор снова действует. Из-за его отмены ничего возвращать не нужно."
    en: "The contract is in force again. You do not have to repay anything because of its cancellation."
payment-held:
  title: {kk: Төлем үшін банк шотыңыз қажет, ru: Для выплаты нужен ваш счёт, en: Your bank account is needed for the payment}
  text:
    kk: "Ақша тағайындалды, бірақ оны жіберетін шот көрсетілмеген. Мекемеге банк шотыңызды хабарлаңыз немесе қолма-қол төлеуді сұраңыз. Ақшаңыз сақталады."
    ru: "Деньги назначены, но счёт для их отправки не указан. Сообщите в учреждение свой счёт в банке или попросите выплату наличными. Деньги за вами сохраняются."
    en: "The money was granted, but there is no account to send it to. Give the department your bank account, or ask to be paid in cash. The money stays due to you."
  sms:
    kk: "{number}: ісіңізде банк шоты көрсетілмеген. Мекемеге хабарласыңыз. Тел. {phone}"
    ru: "{number}: в вашем деле не указан банковский счёт. Обратитесь в учреждение. Тел. {phone}"
    en: "{number}: your case has no bank account. Contact the office. Tel. {phone}"
benefit-ends:
  values: [number, "day:day", "since:day"]
  title: {kk: Көмек мерзімі аяқталып келеді, ru: Срок помощи заканчивается, en: Your benefit ends soon}
  text:
    kk: "{number} өтініші бойынша көмектің соңғы күні: {day:day}. Ол өздігінен ұзартылмайды. Көмек әлі қажет болса, жаңа құжаттармен жаңа өтініш беріңіз. Оны беруге болатын алғашқы күн: {since:day}."
    ru: "Последний день помощи по заявлению {number}: {day:day}. Сама она не продлевается. Если помощь ещё нужна, подайте новое заявление со свежими документами. Первый день для его подачи: {since:day}."
    en: "The last day of the benefit under application {number} is {day:day}. It is not renewed automatically. If you still need it, file a new application with current documents, from {since:day}."
  sms:
    kk: "{number}: көмек мерзімі аяқталып келеді. Ол әлі қажет болса, жаңа өтініш беріңіз. Тел. {phone}"
    ru: "{number}: срок помощи заканчивается. Если она ещё нужна, подайте новое заявление. Тел. {phone}"
    en: "{number}: your benefit ends soon. If you still need it, file a new application. Tel. {phone}"
account-changed:
  values: [account]
  title: {kk: Төлем үшін шот жазылды, ru: Записан счёт для выплат, en: An account was recorded for your payments}
  text:
    kk: "Бұдан былай ақша соңғы таңбалары {account} болатын шотқа жіберіледі. Бұл шот сіздікі болмаса, дереу мекеме басшысына хабарлаңыз."
    ru: "Теперь деньги будут отправлять на счёт, который оканчивается на {account}. Если это не ваш счёт, сразу сообщите руководителю учреждения."
    en: "From now on, money is sent to the account that ends in {account}. If this is not your account, tell the head of the department at once."
  sms: &account-sms
    kk: "{number}: төлем деректемелері өзгерді. Мұны сұрамаған болсаңыз, мекеме басшысына хабарлаңыз. Тел. {phone}"
    ru: "{number}: реквизиты для выплат изменены. Если вы не просили, сообщите руководителю учреждения. Тел. {phone}"
    en: "{number}: your payment details were changed. If you did not ask for this, tell the office's head. Tel. {phone}"
cash-chosen:
  title: {kk: Ақша қолма-қол төленеді, ru: Выплата будет наличными, en: You will be paid in cash}
  text:
    kk: "Бұдан былай ақша шотқа жіберілмей, қолма-қол беріледі. Мұны сұрамаған болсаңыз, дереу мекеме басшысына хабарлаңыз."
    ru: "Теперь деньги будут выдавать наличными, а не отправлять на счёт. Если вы об этом не просили, сразу сообщите руководителю учреждения."
    en: "From now on, money is paid in cash instead of into an account. If you did not ask for this, tell the head of the department at once."
  sms: *account-sms
payment-skipped:
  values: [sum]
  title: {kk: Төлем мекемеге қайтты, ru: Выплата вернулась в учреждение, en: A payment came back to the office}
  text:
    kk: "{sum} теңге сізге жетпеді. Төлем банкке жіберілгеннен кейін көмек немесе шот өзгерді. Сізге тиесілі ақша қалса, ол қайта жіберіледі."
    ru: "До вас не дошло {sum} тенге. После отправки выплаты в банк изменилась помощь или счёт. Если вам ещё причитаются деньги, их отправят снова."
    en: "{sum} tenge didn't reach you. Your benefit or account changed after the payment went to the bank. Whatever is still due will be sent again."
payment-sent-back:
  values: [sum]
  title: {kk: Банк төлемді қайтарды, ru: Банк вернул выплату, en: The bank returned a payment}
  text:
    kk: "{sum} теңге сізге жетпеді. Мекемеге хабарласып, шотыңызды растаңыз немесе жаңасын беріңіз; сізге тиесілі ақша содан кейін қайта жіберіледі."
    ru: "До вас не дошло {sum} тенге. Обратитесь в учреждение, чтобы подтвердить счёт или указать новый; после этого причитающиеся деньги отправят снова."
    en: "{sum} tenge didn't reach you. Contact the department to confirm your account or give a new one; whatever is due is then sent again."
  sms: *returned-sms
benefit-recalculated:
  values: [sum, owed, withheld, reasons]
  title: {kk: Көмек қайта есептелді, ru: Помощь пересчитана, en: Your benefit has been recalculated}
  text:
    kk: "Енді төлемдер мынадай: {sum}. Артық төленген, қайтарылуға тиіс сома: {owed} теңге. Өзіңіз қайтармасаңыз, осы көмектің келесі төлемдері болса, олардан {withheld} теңгеге дейін ұсталады. Себептері: {reasons}"
    ru: "Теперь выплаты такие: {sum}. Излишне выплачено и подлежит возврату: {owed} тенге. Невозвращённое (до {withheld} тенге) удержат из следующих выплат этой помощи, если они будут. Причины: {reasons}"
    en: "The payments are now: {sum}. Overpaid, to be repaid: {owed} tenge. Unless you repay it, up to {withheld} tenge will be withheld from the next payments of this benefit, if there are any. Reasons: {reasons}"
  sms: *decision-sms
benefit-recalculated-to-nothing:
  values: [owed, reasons]
  title: {kk: Қайта есептеуден кейін көмек тиесілі емес, ru: После перерасчёта помощь не положена, en: After a recalculation no benefit is due}
  text:
    kk: "Жаңа есеп бойынша бірде-бір айға төлем тиесілі емес. Артық төленген, қайтарылуға тиіс сома: {owed} теңге. Себептері: {reasons}"
    ru: "По новому расчёту выплата не положена ни за один месяц. Излишне выплачено и подлежит возврату: {owed} тенге. Причины: {reasons}"
    en: "The new calculation gives no payment for any month. Overpaid, to be repaid: {owed} tenge. Reasons: {reasons}"
  sms: *decision-sms
list-recalculated:
  values: [sum]
  title: {kk: Тізім түзетілген АЕК бойынша қайта есептелді, ru: Список пересчитан по исправленному МРП, en: The list follows the corrected MCI}
  text:
    kk: "Есепте қолданылған АЕК түзетілді. Енді әр адамға тиесілі сома: {sum}."
    ru: "МРП, взятый для расчёта, исправлен. Теперь каждому положено: {sum}."
    en: "The MCI used in the calculation was corrected. Each person is now entitled to {sum}."
benefit-indexed:
  values: [sum, owed, withheld]
  title: {kk: Көмек жаңа көрсеткіш бойынша қайта есептелді, ru: Помощь пересчитана по новому показателю, en: Your benefit follows the new figure}
  text:
    kk: "Есепте қолданылған көрсеткіш нақтыланды. Енді төлемдер мынадай: {sum}. Артық төленген, қайтарылуға тиіс сома: {owed} теңге. Өзіңіз қайтармасаңыз, осы көмектің келесі төлемдері болса, олардан {withheld} теңгеге дейін ұсталады."
    ru: "Показатель, взятый для расчёта, уточнён. Теперь выплаты такие: {sum}. Излишне выплачено и подлежит возврату: {owed} тенге. Невозвращённое (до {withheld} тенге) удержат из следующих выплат этой помощи, если они будут."
    en: "A figure that the calculation used has been updated. The payments are now: {sum}. Overpaid, to be repaid: {owed} tenge. Unless you repay it, up to {withheld} tenge will be withheld from the next payments of this benefit, if there are any."
grant-stopped:
  values: [ground, months, owed]
  title: {kk: Төлем тоқтатылды, ru: Выплаты прекращены, en: The payments have stopped}
  text:
    kk: "Негізі: {ground}. Тоқтатылған айлардың ішінде төленгендері: {months}. Артық төленген, қайтарылуға тиіс сома: {owed} теңге."
    ru: "Основание: {ground}. Из прекращённых месяцев оплачены: {months}. Излишне выплачено и подлежит возврату: {owed} тенге."
    en: "Reason: {ground}. Of the stopped months, these were paid: {months}. Overpaid, to be repaid: {owed} tenge."
  sms: *decision-sms
right-stopped:
  values: [ground, "since:day"]
  title: {kk: Берілген құқық тоқтатылды, ru: Выданное больше не действует, en: What you were granted is no longer valid}
  text:
    kk: "Негізі: {ground}. Қай күннен бастап: {since:day}."
    ru: "Основание: {ground}. С этого дня: {since:day}."
    en: "Reason: {ground}. Since: {since:day}."
  sms: *decision-sms
complaint-registered:
  values: [number, "answer_by:day", "complain_by:day"]
  title: {kk: Шағымыңыз тіркелді, ru: Ваша жалоба зарегистрирована, en: Your complaint is registered}
  text:
    kk: "Шағымның нөмірі – {number}. Жауап берудің соңғы күні – {answer_by:day}. Шағымдану мерзімі ({complain_by:day}) өтіп кеткен, сондықтан шағым қараусыз қалуы мүмкін. Қолхатты өтініш бетінен немесе кеңседен ала аласыз."
    ru: "Номер жалобы – {number}. Последний день для ответа – {answer_by:day}. Срок обжалования ({complain_by:day}) уже прошёл, поэтому жалобу могут оставить без рассмотрения. Расписку можно взять на странице заявления или в канцелярии."
    en: "Its number is {number}. The answer is due by {answer_by:day}. The time to complain ended on {complain_by:day}, so the complaint may be left unconsidered. You can get the receipt on the application's page or at the counter."
complaint-passed-on:
  values: [number, "answer_by:day", to]
  title: {kk: Шағымыңыз жоғары тұрған органға жіберілді, ru: Ваша жалоба направлена в вышестоящий орган, en: Your complaint was passed to the higher body}
  text:
    kk: "№ {number} шағымды іс материалдарымен бірге жібердік. Жауап берудің соңғы күні – {answer_by:day}. Сізден ештеңе талап етілмейді. Қарайтын орган: {to}"
    ru: "Жалобу № {number} мы направили вместе с делом. Последний день для ответа – {answer_by:day}. От вас ничего не требуется. Её рассмотрит: {to}"
    en: "We sent complaint {number} together with the case's file. The answer is due by {answer_by:day}. You do not have to do anything. It is considered by: {to}"
complaint-extended:
  values: [number, "answer_by:day", reason]
  title: {kk: Шағымды қарау мерзімі ұзартылды, ru: Срок рассмотрения жалобы продлён, en: Your complaint needs more time}
  text:
    kk: "№ {number} шағымға жауап берудің жаңа соңғы күні – {answer_by:day}. Себебі: {reason}"
    ru: "Новый последний день для ответа на жалобу № {number} – {answer_by:day}. Причина: {reason}"
    en: "The answer to complaint {number} is now due by {answer_by:day}. The reason: {reason}"
complaint-decided:
  values: [number, outcome, decider, next_step, reasons]
  title: {kk: "{outcome}", ru: "{outcome}", en: "{outcome}"}
  text:
    kk: "Шағымның нөмірі – {number}. Кім шешті: {decider}. {next_step} Жазбаша хабарламаны өтініш бетінен немесе кеңседен ала аласыз. Себептері: {reasons}"
    ru: "Номер жалобы – {number}. Кто решил: {decider}. {next_step} Письменное уведомление можно взять на странице заявления или в канцелярии. Причины: {reasons}"
    en: "This is about complaint {number}. Decided by: {decider}. {next_step} You can get the written notice on the application's page or at the counter. The reasons: {reasons}"
  sms:
    kk: "{number}: шағымыңызға жауап дайын. Оны жеке кабинеттен немесе мекемеден алыңыз. Тел. {phone}"
    ru: "{number}: готов ответ на вашу жалобу. Получите его в личном кабинете или в учреждении. Тел. {phone}"
    en: "{number}: your complaint was answered. Get the answer in your cabinet or at the office. Tel. {phone}"
complaint-decision-retracted:
  values: [number, "answer_by:day", reason]
  title: {kk: Шағым туралы соңғы хабарлама қате болған, ru: Последнее сообщение о жалобе было ошибкой, en: The last message about your complaint was a mistake}
  text:
    kk: "№ {number} шағымның нәтижесін қате жаздық, ол туралы хабарламаның күші жоқ. Шағым қаралып жатыр, жауап берудің соңғы күні – {answer_by:day}. Себебі: {reason}"
    ru: "Мы ошибочно записали результат жалобы № {number}, уведомление о нём недействительно. Жалобу продолжают рассматривать, последний день для ответа – {answer_by:day}. Причина: {reason}"
    en: "We recorded the outcome of complaint {number} by mistake, and its notice is not valid. The complaint is still being considered, and the answer is due by {answer_by:day}. The reason: {reason}"
grant-resumed:
  values: []
  title: {kk: Тоқтату қате болған, ru: Прекращение было ошибкой, en: The payments were stopped by mistake}
  text:
    kk: "Сізге тағайындалғанның бәрі күшінде. Ештеңе қайтарудың қажеті жоқ."
    ru: "Всё, что вам назначено, остаётся в силе. Возвращать ничего не нужно."
    en: "Everything that you were granted remains valid. You do not have to repay anything."
grant-resumed-after-debt:
  values: [owed]
  title: {kk: Тоқтату қате болған, ru: Прекращение было ошибкой, en: The payments were stopped by mistake}
  text:
    kk: "Сізге тағайындалғанның бәрі күшінде. Тоқтатуға байланысты ештеңе қайтарудың қажеті жоқ. Артық қайтарылған немесе ұсталған ақша болса, ол сізге қайта төленеді. Басқа себеп бойынша {owed} теңге борыш қалады."
    ru: "Всё, что вам назначено, остаётся в силе. Из-за прекращения возвращать ничего не нужно. Если вы вернули или у вас удержали лишнее, эти деньги выплатят обратно. Остаётся долг по другой причине: {owed} тенге."
    en: "Everything that you were granted remains valid. You owe nothing because of the stop. Anything that was repaid or withheld in excess will be refunded. You still owe {owed} tenge for another reason."
goods-handed-over:
  values: [sum]
  title: {kk: Көмек заттай берілді, ru: Помощь выдана в натуральной форме, en: The goods were handed over}
  text:
    kk: "Шешімде аталған зат сізге берілді. Құны: {sum} теңге."
    ru: "Вам выдано то, что названо в решении. Стоимость: {sum} тенге."
    en: "You received the goods named in the decision. Their value: {sum} tenge."
money-returned:
  values: [sum, owed, surplus]
  title: {kk: Қайтарған ақшаңыз түсті, ru: Возвращённые деньги получены, en: Your repayment was received}
  text:
    kk: "Сізден {sum} теңге алдық. Тағы {owed} теңге қайтару қалды. Оның {surplus} теңгесі борыштан артық, оны сізге кері төлейміз."
    ru: "Мы получили от вас {sum} тенге. Осталось вернуть {owed} тенге. Из них {surplus} тенге сверх долга мы выплатим вам обратно."
    en: "We received {sum} tenge from you. {owed} tenge remains to be repaid. Of this, {surplus} tenge was not owed, and we will pay it back to you."
payment-withheld:
  values: [sum, indebted]
  title: {kk: "Борыш төлемнен ұсталды", ru: "Долг удержан из выплаты", en: "A debt was withheld from your payment"}
  text:
    kk: "{indebted} ісі бойынша артық төленген ақша есебіне төлемнен {sum} теңге ұсталды."
    ru: "Из выплаты удержано {sum} тенге в счёт излишне выплаченного по делу {indebted}."
    en: "We withheld {sum} tenge for the overpayment in case {indebted}."
debt-written-off:
  values: [sum, owed]
  title: {kk: "Борышты есептен шығару", ru: "Списание долга", en: "A sum was written off"}
  text:
    kk: "{sum} теңгені қайтарудың қажеті жоқ. Тағы {owed} теңге қайтару қалды."
    ru: "Возвращать {sum} тенге не нужно. Осталось вернуть {owed} тенге."
    en: "You need not repay {sum} tenge. {owed} tenge remains to be repaid."
debt-claimed:
  values: [owed, reason]
  title: {kk: "Борыш нақтыланды", ru: "Долг уточнён", en: "Your debt has been corrected"}
  text:
    kk: "Артық төленген, қайтарылуға тиіс сома: {owed} теңге. Себебі: {reason}"
    ru: "Излишне выплачено и подлежит возврату: {owed} тенге. Причина: {reason}"
    en: "Overpaid, to be repaid: {owed} tenge. Reason: {reason}"
repayment-cancelled:
  values: [sum, owed]
  title: {kk: Қайтару туралы жазба қате болған, ru: Возврат денег был записан по ошибке, en: A repayment was recorded by mistake}
  text:
    kk: "Сізден {sum} теңге алынды деген жазбаның күші жойылды. Қайтарылуға тиіс сома: {owed} теңге."
    ru: "Запись о получении от вас {sum} тенге отменена. Осталось вернуть {owed} тенге."
    en: "The record that you repaid {sum} tenge was cancelled. {owed} tenge remains to be repaid."
payment-return-cancelled:
  values: [sum, owed]
  title: {kk: Банк қайтарды деген жазба қате болған, ru: Возврат банком был записан по ошибке, en: A returned payment was recorded by mistake}
  text:
    kk: "Банк {sum} теңгені қайтарды деген жазбаның күші жойылды. Бұл ақша сізге жетпеген болса, мекемеге хабарласыңыз. Артық төленген, қайтарылуға тиіс сома: {owed} теңге."
    ru: "Запись о том, что банк вернул {sum} тенге, отменена. Если эти деньги до вас не дошли, обратитесь в учреждение. Излишне выплачено и подлежит возврату: {owed} тенге."
    en: "The record that the bank returned {sum} tenge was cancelled. If this money did not reach you, contact the department. Overpaid, to be repaid: {owed} tenge."
told:
  values: [number, body, ground, reasons, protocol, "protocol_day:day"]
  title: {kk: Нәтиже туралы хабарлама, ru: Уведомление о результате, en: Notice of the result}
  text:
    kk: "Өтінішіңіз бойынша шешім қабылданды. Өтініш нөмірі: {number}."
    ru: "По вашему заявлению принято решение. Номер заявления: {number}."
    en: "Your application was decided. Its number: {number}."
  sms: *decision-sms
result-contract:
  values: [number, body, ground, reasons, protocol, "protocol_day:day", registered, awarded, requested, points, place]
  title: {kk: Нәтиже берілді, ru: Результат выдан, en: The result is issued}
  text:
    kk: "Сізге шарт берілді. Жинаған балыңыз: {points}, алған орныңыз: {place}. Бөлінген сома: {awarded} теңге (сұралғаны: {requested} теңге). Хаттама: {protocol_day:day}, № {protocol}. Тіркеу нөмірі: {registered}."
    ru: "Вам выдан договор. Ваши баллы: {points}, место: {place}. Выделенная сумма: {awarded} тенге (запрошено: {requested} тенге). Протокол от {protocol_day:day} № {protocol}. Регистрационный номер: {registered}."
    en: "The contract was issued to you. Your points: {points}, place: {place}. Sum granted: {awarded} tenge (requested: {requested} tenge). Protocol of {protocol_day:day}, no. {protocol}. Number in the register: {registered}."
  sms: *decision-sms
result-extract:
  values: [number, body, ground, reasons, protocol, "protocol_day:day", registered, awarded, requested, points, place]
  title: {kk: Хаттамадан үзінді берілді, ru: Выдана выписка из протокола, en: The protocol extract is issued}
  text:
    kk: "{body} оң шешім қабылдады. Жинаған балыңыз: {points}, алған орныңыз: {place}. Бөлінген сома: {awarded} теңге (сұралғаны: {requested} теңге). Хаттама: {protocol_day:day}, № {protocol}. Тіркеу нөмірі: {registered}."
    ru: "Принято положительное решение. Ваши баллы: {points}, место: {place}. Выделенная сумма: {awarded} тенге (запрошено: {requested} тенге). Решение принял орган: {body}. Протокол от {protocol_day:day} № {protocol}. Регистрационный номер: {registered}."
    en: "A positive decision was taken. Your points: {points}, place: {place}. Sum granted: {awarded} tenge (requested: {requested} tenge). Decided by: {body}. Protocol of {protocol_day:day}, no. {protocol}. Number in the register: {registered}."
  sms: *decision-sms
result-refusal:
  values: [number, body, ground, reasons, protocol, "protocol_day:day", registered]
  title: {kk: Бас тарту туралы дәлелді жауап берілді, ru: Выдан мотивированный ответ об отказе, en: The refusal is issued with its reasons}
  text:
    kk: "Сізге мемлекеттік қызмет көрсетуден бас тартылды. Шешім қабылдаған орган: {body}. Хаттама: {protocol_day:day}, № {protocol}. Тіркеу нөмірі: {registered}. Себептері: {reasons}"
    ru: "Вам отказано в оказании государственной услуги. Решение принял орган: {body}. Протокол от {protocol_day:day} № {protocol}. Регистрационный номер: {registered}. Причины: {reasons}"
    en: "You were refused the public service. Decided by: {body}. Protocol of {protocol_day:day}, no. {protocol}. Number in the register: {registered}. Reasons: {reasons}"
  sms: *decision-sms
representative-named:
  values: [name]
  title: {kk: Өкіліңіз тіркелді, ru: Записан ваш представитель, en: Your representative was recorded}
  text:
    kk: "Сенімхат бойынша сіздің атыңыздан әрекет етеді: {name}."
    ru: "По доверенности от вашего имени действует: {name}."
    en: "By power of attorney {name} acts for you."
representative-gone:
  values: []
  title: {kk: Сенімхаттың күші жойылды, ru: Доверенность отозвана, en: The power of attorney was revoked}
  text:
    kk: "Енді осы іс бойынша сіздің атыңыздан ешкім әрекет етпейді."
    ru: "Больше никто не действует от вашего имени в этом деле."
    en: "Nobody acts for you in this case any more."
code-given:
  values: [clerk, holder]
  title: {kk: Құпиясөз таңдауға код берілді, ru: Выдан код для выбора пароля, en: A code to choose a password was given}
  text:
    kk: "Кеңседе бір реттік код берілді. Кімге: {holder}. Берген: {clerk}. Код сұралмаған болса, кеңсеге бірден хабарласыңыз."
    ru: "В канцелярии выдан одноразовый код. Кому: {holder}. Выдал(а): {clerk}. Если кода не просили, сразу обратитесь в канцелярию."
    en: "A one-time code was given at the counter to {holder}, by {clerk}. If nobody asked for one, contact the counter at once."
message-posted:
  values: [number]
  title: {kk: Өтініш бойынша жаңа хабарлама бар, ru: Новое сообщение по заявлению, en: There is a new message about your application}
  text:
    kk: "№ {number} өтініш бойынша сізге хат жаздық. Оны жеке кабинетте, өтініш бетінен оқып, сол жерде жауап бере аласыз."
    ru: "Мы написали вам по заявлению № {number}. Прочитать сообщение и ответить можно в личном кабинете, на странице заявления."
    en: "We wrote to you about application {number}. You can read the message and reply in your cabinet, on the application's page."
  sms:
    kk: "{number}: сарапшы сізге сұрақ қойды. Жеке кабинетте жауап беріңіз немесе мекемеге хабарласыңыз. Тел. {phone}"
    ru: "{number}: эксперт задал вам вопрос. Ответьте в личном кабинете или обратитесь в учреждение. Тел. {phone}"
    en: "{number}: an expert has a question for you. Answer in your cabinet or contact the office. Tel. {phone}"
document-asked-again:
  values: [number]
  title: {kk: Бір құжатты қайта жіберу керек, ru: Один из документов нужно прислать заново, en: One of your documents is needed again}
  text:
    kk: "Қай құжат екені жеке кабинетте, № {number} өтініш бетінде жазылған. Оны сол жерде тіркеуге немесе кеңсеге әкелуге болады."
    ru: "Какой именно, написано в личном кабинете, на странице заявления № {number}. Его можно приложить там же или принести в канцелярию."
    en: "The page of application {number} in your cabinet says which one. You can attach it there or bring it to the office."
  sms:
    kk: "{number}: бір құжатты қайта тапсыру керек. Жеке кабинетті ашыңыз немесе мекемеге хабарласыңыз. Тел. {phone}"
    ru: "{number}: один документ нужно подать заново. Откройте личный кабинет или обратитесь в учреждение. Тел. {phone}"
    en: "{number}: one document is needed again. Open your cabinet or contact the office. Tel. {phone}"
withdrawal-asked:
  values: ["asked_at:instant"]
  title: {kk: Өтінішті кері қайтарып алу сұралды, ru: Запрошен отзыв заявления, en: Withdrawal was requested}
  text:
    kk: "Өтінішті кері қайтарып алу туралы сұрауыңызды алдық ({asked_at:instant}). Жауабы өтініш бетінде шығады."
    ru: "Просьба отозвать заявление поступила {asked_at:instant}. Ответ появится на странице заявления."
    en: "We received the request to withdraw on {asked_at:instant}. The answer will appear on the application's page."
withdrawal-granted:
  values: ["asked_at:instant"]
  title: {kk: Өтініш кері қайтарып алынды, ru: Заявление отозвано, en: The application was withdrawn}
  text:
    kk: "Іс сіздің сұрауыңыз бойынша ({asked_at:instant}) аяқталды."
    ru: "Дело завершено по вашей просьбе от {asked_at:instant}."
    en: "The case has ended, as you requested on {asked_at:instant}."
withdrawal-declined:
  values: ["asked_at:instant", "shut_at:instant"]
  title: {kk: Өтінішті кері қайтарып алуға болмайды, ru: Отозвать заявление уже нельзя, en: The application can't be withdrawn any more}
  text:
    kk: "Сұрау уақыты: {asked_at:instant}. Кері қайтарып алу мүмкіндігі аяқталған уақыт: {shut_at:instant}."
    ru: "Время запроса: {asked_at:instant}. Возможность отзыва закончилась: {shut_at:instant}."
    en: "Requested at: {asked_at:instant}. Withdrawal was possible until: {shut_at:instant}."
withdrawal-declined-contract:
  values: ["asked_at:instant", "shut_at:instant"]
  title: {kk: Өтінішті кері қайтарып алуға болмайды, ru: Отозвать заявление уже нельзя, en: The application can't be withdrawn any more}
  text:
    kk: "Сұрау уақыты: {asked_at:instant}. Кері қайтарып алу мүмкіндігі аяқталған уақыт: {shut_at:instant}. Шарттан бас тартуға әлі де болады."
    ru: "Время запроса: {asked_at:instant}. Возможность отзыва закончилась: {shut_at:instant}. От договора ещё можно отказаться."
    en: "Requested at: {asked_at:instant}. Withdrawal was possible until: {shut_at:instant}. The contract can still be declined."
contract-drawn:
  values: [digest, "due:instant", parties, place]
  title: {kk: Шарт дайын, ru: Договор подготовлен, en: The contract is ready}
  text:
    kk: "Шартты оқып, қол қоюға болады. Қол қою мерзімінің соңы: {due:instant}. Қол қойылатын орын: {place}. Тараптар: {parties}."
    ru: "Договор можно прочитать и подписать. Срок подписания истекает: {due:instant}. Где подписать: {place}. Стороны: {parties}."
    en: "The contract can be read and signed. Deadline for signing: {due:instant}. Where to sign: {place}. Parties: {parties}."
  sms:
    kk: "{number}: өтінішіңіз бойынша құжатқа қол қою керек. Соңғы мерзім: {due}. Тел. {phone}"
    ru: "{number}: по вашему заявлению нужно подписать документ. Крайний срок: {due}. Тел. {phone}"
    en: "{number}: a document in your case needs your signature. Deadline: {due}. Tel. {phone}"
contract-signed:
  title: {kk: Шарт күшіне енді, ru: Договор вступил в силу, en: The contract is in force}
  text:
    kk: "Шартқа барлық тарап қол қойды. Соңғы қол қойылған уақыт: {at:instant}."
    ru: "Договор подписали все стороны. Последняя подпись поставлена: {at:instant}."
    en: "All parties have signed the contract. The last signature was given at: {at:instant}."
contract-declined:
  title: {kk: Шарттан бас тарту тіркелді, ru: Отказ от договора зарегистрирован, en: The contract was declined}
  text:
    kk: "Бас тарту уақыты: {at:instant}. Іс аяқталды."
    ru: "Время отказа: {at:instant}. Дело завершено."
    en: "Declined at: {at:instant}. The case has ended."
case-closed:
  values: [reason]
  sms: *decision-sms
  title: {kk: Іс жабылды, ru: Дело закрыто, en: The case was closed}
  text:
    kk: "Шартқа мерзімінде қол қойылмады. Себебі: {reason}"
    ru: "Договор не был подписан в срок. Причина: {reason}"
    en: "The contract was not signed by the deadline. Reason: {reason}"
action-escalated:
  values: [action, "due:instant"]
  title:
    kk: Рәсімді (іс-қимылды) орындау мерзімі өтіп кетті
    ru: Нарушен срок выполнения процедуры (действия)
    en: An action is overdue
  text:
    kk: "{action}. Мерзімі: {due:instant}. Көрсетілетін қызметті берушінің басшысына хабарланды."
    ru: "{action}. Срок: {due:instant}. Об этом сообщено руководителю услугодателя."
    en: "{action}. It was due: {due:instant}. The head of the provider was notified."
outcome-escalated:
  values: [action, outcome, "due:instant"]
  title:
    kk: "Осындай шешімнің мерзімі өтіп кетті: {outcome}"
    ru: "Истёк срок для такого решения: {outcome}"
    en: "The deadline for this decision has passed: {outcome}"
  text:
    kk: "{action}. Мұндай шешімнің мерзімі: {due:instant}. Көрсетілетін қызметті берушінің басшысына хабарланды."
    ru: "{action}. Срок для такого решения: {due:instant}. Об этом сообщено руководителю услугодателя."
    en: "{action}. Such a decision was due: {due:instant}. The head of the provider was notified."
escalation-withdrawn:
  values: [action, "due:instant"]
  title: {kk: Мерзім бұзылмаған, ru: Срок не был нарушен, en: The action was done in time}
  text:
    kk: "{action}: уақтылы орындалған, бірақ жазбасы кеш түскен. Мерзімі: {due:instant}."
    ru: "{action}: выполнено вовремя, запись поступила позже. Срок: {due:instant}."
    en: "{action}: it was done in time, but recorded later. It was due: {due:instant}."
convocation:
  values: [body, "starts_at:instant", place]
  title: {kk: Отырысқа шақыру, ru: Приглашение на заседание, en: Invitation to a sitting}
  text:
    kk: "{body}. Отырыс уақыты: {starts_at:instant}. Өтетін орны: {place}. Күн тәртібі мен материалдар порталда орналастырылған."
    ru: "{body}. Время заседания: {starts_at:instant}. Место: {place}. Повестка дня и материалы размещены на портале."
    en: "{body}. Time of the sitting: {starts_at:instant}. Place: {place}. The agenda and the materials are in the portal."
convocation-moved:
  values: [body, "starts_at:instant", place]
  title: {kk: Отырыстың уақыты не орны өзгерді, ru: Изменены время или место заседания, en: The sitting has another time or place}
  text:
    kk: "{body}. Отырыстың жаңа уақыты: {starts_at:instant}. Өтетін орны: {place}."
    ru: "{body}. Новое время заседания: {starts_at:instant}. Место: {place}."
    en: "{body}. The sitting's time is now: {starts_at:instant}. Place: {place}."
convocation-agenda:
  values: [body, "starts_at:instant", place]
  title: {kk: Отырыстың күн тәртібі өзгерді, ru: Изменилась повестка заседания, en: The agenda of the sitting has changed}
  text:
    kk: "{body}. Отырыс уақыты бұрынғыдай: {starts_at:instant}. Өтетін орны: {place}."
    ru: "{body}. Время заседания прежнее: {starts_at:instant}. Место: {place}."
    en: "{body}. The time of the sitting is still: {starts_at:instant}. Place: {place}."
convocation-reminder:
  values: [body, "starts_at:instant", place]
  title: {kk: Отырыс туралы еске салу, ru: Напоминание о заседании, en: Reminder of a sitting}
  text:
    kk: "{body}. Жақын арадағы отырыс: {starts_at:instant}. Өтетін орны: {place}."
    ru: "{body}. Ближайшее заседание: {starts_at:instant}. Место: {place}."
    en: "{body}. The sitting is soon: {starts_at:instant}. Place: {place}."
convocation-cancelled:
  values: [body, "starts_at:instant", place]
  title: {kk: Отырыс белгіленген уақытта өтпейді, ru: Заседание в назначенное время не состоится, en: The sitting will not be held as scheduled}
  text:
    kk: "{body}. Болмайтын отырыстың уақыты: {starts_at:instant}. Өтетін орны: {place}."
    ru: "{body}. Время отменённого заседания: {starts_at:instant}. Место: {place}."
    en: "{body}. It was scheduled for: {starts_at:instant}. Place: {place}."
convocation-released:
  values: [body, "starts_at:instant", place]
  title: {kk: Отырысқа шақыру кері қайтарып алынды, ru: Приглашение на заседание отозвано, en: The invitation to the sitting is withdrawn}
  text:
    kk: "{body}. Органның құрамы өзгерді. Отырыс уақыты: {starts_at:instant}. Өтетін орны: {place}."
    ru: "{body}. Состав органа изменился. Время заседания: {starts_at:instant}. Место: {place}."
    en: "{body}. Its members have changed. Time of the sitting: {starts_at:instant}. Place: {place}."
corrections-asked:
  values: [documents, reasons, "until:instant"]
  title: {kk: Құжаттарды түзету сұралды, ru: Запрошено исправление документов, en: Documents need to be corrected}
  text:
    kk: "Түзетілетін құжаттар: {documents}. Жауап беру мерзімінің соңы: {until:instant}. Осы уақытта қызмет көрсету мерзімі тоқтап тұрады. Себептері: {reasons}"
    ru: "Документы: {documents}. Срок ответа истекает: {until:instant}. В это время срок оказания услуги не течёт. Причины: {reasons}"
    en: "Documents: {documents}. Deadline for your answer: {until:instant}. The time limit of the service is paused until you answer. Reasons: {reasons}"
  sms:
    kk: "{number}: өтінішіңіздің құжаттарын түзету керек. Соңғы мерзім: {due}. Тел. {phone}"
    ru: "{number}: нужно исправить документы к вашему заявлению. Крайний срок: {due}. Тел. {phone}"
    en: "{number}: the documents of your application need corrections. Deadline: {due}. Tel. {phone}"
papers-asked:
  values: [documents, "due:instant"]
  title: {kk: Сізден құжат күтілуде, ru: От вас ждут документы, en: It is your turn to bring documents}
  text:
    kk: "Қажетті құжаттар: {documents}. Тапсыру мерзімі: {due:instant}. Оларды жеке кабинеттен жіберіңіз немесе кеңсеге әкеліңіз. Мерзім өтсе, өтініш оларсыз қаралады."
    ru: "Нужны документы: {documents}. Срок: {due:instant}. Отправьте их из личного кабинета или принесите в канцелярию. После срока заявление рассмотрят без них."
    en: "What is needed: {documents}. Due: {due:instant}. Send it from your cabinet, or bring it to the counter. After that the application is considered without it."
  sms:
    kk: "{number}: өтінішіңіз бойынша құжаттар тапсыру керек. Соңғы мерзім: {due}. Тел. {phone}"
    ru: "{number}: по вашему заявлению нужно представить документы. Крайний срок: {due}. Тел. {phone}"
    en: "{number}: your application needs more documents. Deadline: {due}. Tel. {phone}"
papers-brought:
  values: [documents]
  title: {kk: Құжаттар қабылданды, ru: Документы приняты, en: The documents were received}
  text:
    kk: "Қабылданған уақыты: {at:instant}. Құжаттар: {documents}."
    ru: "Приняты: {at:instant}. Документы: {documents}."
    en: "Received: {at:instant}. Documents: {documents}."
papers-missed:
  values: [documents, "due:instant"]
  title: {kk: Құжаттар мерзімінде тапсырылмады, ru: Документы не поступили в срок, en: The documents did not arrive in time}
  text:
    kk: "Құжаттар: {documents}. Тапсыру мерзімі: {due:instant}. Өтініш оларсыз қаралады."
    ru: "Документы: {documents}. Срок был: {due:instant}. Заявление будет рассмотрено без них."
    en: "Documents: {documents}. They were due: {due:instant}. The application continues without them."
package-corrected:
  values: [documents]
  title: {kk: Түзетілген құжаттар қабылданды, ru: Исправленные документы приняты, en: The corrected documents were received}
  text:
    kk: "Қабылданған уақыты: {at:instant}. Құжаттар: {documents}. Мерзім одан әрі есептеледі."
    ru: "Приняты: {at:instant}. Документы: {documents}. Срок течёт дальше."
    en: "Received: {at:instant}. Documents: {documents}. The time limit is running again."
case-suspended:
  values: ["until:instant", reason]
  title: {kk: Өтінішті қарау тоқтатыла тұрды, ru: Рассмотрение заявления приостановлено, en: The application is suspended}
  text:
    kk: "Қай уақытқа дейін: {until:instant}. Себебі: {reason}"
    ru: "До какого времени: {until:instant}. Причина: {reason}"
    en: "Suspended until: {until:instant}. Reason: {reason}"
case-resumed:
  values: [reason]
  title: {kk: Өтінішті қарау жалғастырылды, ru: Рассмотрение заявления возобновлено, en: The application was resumed}
  text:
    kk: "Жалғастырылған уақыты: {at:instant}. Себебі: {reason}"
    ru: "Возобновлено: {at:instant}. Причина: {reason}"
    en: "Resumed at: {at:instant}. Reason: {reason}"
term-extended:
  values: [action, "was:instant", reason]
  title:
    kk: Рәсімді (іс-қимылды) орындау мерзімі ұзартылды
    ru: Срок выполнения процедуры (действия) продлён
    en: An action was given more time
  text:
    kk: "{action}. Бұрынғы мерзімі: {was:instant}. Себебі: {reason}"
    ru: "{action}. Прежний срок: {was:instant}. Причина: {reason}"
    en: "{action}. It was due: {was:instant}. Reason: {reason}"
escalation-moved:
  values: [action, "due:instant"]
  title: {kk: Мерзім бұзылмаған, ru: Срок не был нарушен, en: The deadline has not passed}
  text:
    kk: "{action}: мерзімі кейінірек аяқталады. Бұрын көрсетілген мерзімі: {due:instant}."
    ru: "{action}: срок истекает позже. Прежде указанный срок: {due:instant}."
    en: "{action}: its deadline is later. The deadline reported earlier was: {due:instant}."
