# The hearing before a refusal.
hearing: {kk: "Бас тарту алдындағы тыңдау", ru: "Заслушивание перед отказом", en: "The hearing before a refusal"}
hearing-not-final: {kk: "Шешім әлі түпкілікті емес", ru: "Решение ещё не окончательное", en: "Not decided yet"}
hearing-we-intend: {kk: "Сізге бас тартуды жоспарлап отырмыз", ru: "Мы намерены вам отказать", en: "We intend to refuse"}
hearing-listed:
  kk: "Шешім сіздің пайдаңызға болмауы мүмкін. Қарсылық білдіру мерзімі: {}"
  ru: "Решение может быть не в вашу пользу. Возразить можно не позднее: {}"
  en: "We intend to decide against you. You may object until {}"
hearing-listed-late:
  kk: Шешім сіздің пайдаңызға болмауы мүмкін. Ол шыққанша қарсылық білдіре аласыз.
  ru: Решение может быть не в вашу пользу. Пока оно не принято, можно возразить.
  en: We intend to decide against you. You may object until the decision is made.
hearing-objection-received: {kk: "Қарсылығыңызды қарап жатырмыз", ru: "Мы рассматриваем ваше возражение", en: "We are considering your objection"}
hearing-you-waived: {kk: "Сіз қарсылығыңыз жоқ екенін хабарладыңыз", ru: "Вы сообщили, что не возражаете", en: "You said that you have no objections"}
hearing-decision-any-time:
  kk: Шешім кез келген уақытта қабылдануы мүмкін. Ол туралы сізге хабарлаймыз.
  ru: Решение могут принять в любое время. Мы вам о нём сообщим.
  en: The decision may be made at any time. We will tell you of it.
hearing-object-until: {kk: "Келіспесеңіз, осы уақытқа дейін айтыңыз:", ru: "Если вы не согласны, скажите нам не позднее:", en: "If you disagree, tell us by:"}
hearing-add-until: {kk: "Қосарыңыз болса, осы уақытқа дейін айтыңыз:", ru: "Если хотите что-то добавить, скажите нам не позднее:", en: "If you have more to say, tell us by:"}
hearing-time-over:
  kk: Қарсылық білдіру мерзімі өтті. Бірақ шешім қабылданғанша қарсылықты әлі де қараймыз.
  ru: Срок для возражения прошёл. Но пока решение не принято, мы его ещё рассмотрим.
  en: The time to object has passed. We still consider an objection until the decision is made.
hearing-object-more: {kk: "Тағы қосу", ru: "Добавить ещё", en: "Add something"}
hearing-at-counter:
  kk: Құжат тапсырған жерге келіп, жазбаша не ауызша айтуға да болады. Жеке куәлігіңізді ала келіңіз.
  ru: Можно также прийти туда, где вы подавали документы, и возразить письменно или устно. Возьмите удостоверение личности.
  en: You can also come to the counter and object in writing or in person. Bring your identity card.
hearing-if-silent:
  kk: Ештеңе істемесеңіз, шешім мерзім өткен соң қабылданады. Оған шағым беруге болады.
  ru: Если ничего не делать, решение примут, когда пройдёт срок. Его можно будет обжаловать.
  en: If you do nothing, the decision is made when the time has passed. You can complain of it.
hearing-open-document: {kk: "Алдын ала шешімді ашу", ru: "Открыть предварительное решение", en: "Open the preliminary decision"}
hearing-your-objections: {kk: "Сіздің қарсылығыңыз", ru: "Ваши возражения", en: "Your objections"}
hearing-state-open: {kk: "Бас тарту туралы алдын ала шешім шығарылды.", ru: "Вынесено предварительное решение об отказе.", en: "A refusal is announced."}
hearing-state-waived:
  kk: Өтініш беруші тыңдаудан бас тартты. Шешімді қазір қабылдауға болады.
  ru: Заявитель отказался от заслушивания. Решение можно принять сейчас.
  en: The applicant has waived the hearing. The decision can be made now.
hearing-state-refused: {kk: "Тыңдау бас тартумен аяқталды.", ru: "Заслушивание закончилось отказом.", en: "The hearing ended in a refusal."}
hearing-state-granted:
  kk: Тыңдау өтініш берушінің пайдасына аяқталды.
  ru: Заслушивание закончилось в пользу заявителя.
  en: The hearing ended in the applicant's favour.
hearing-state-lapsed: {kk: "Алдын ала шешім күшін жойды.", ru: "Предварительное решение больше не действует.", en: "The announcement no longer holds."}
reduction-hearing: {kk: "Көмекті азайту алдындағы тыңдау", ru: "Заслушивание перед уменьшением помощи", en: "The hearing before a reduction"}
reduction-we-intend: {kk: "Көмекті азайтуды жоспарлап отырмыз", ru: "Мы намерены уменьшить помощь", en: "We intend to reduce your benefit"}
reduction-state-open: {kk: "Көмекті азайту туралы хабарланды.", ru: "Объявлено об уменьшении помощи.", en: "A reduction of the benefit is announced."}
reduction-state-refused: {kk: "Тыңдаудан кейін көмек қайта есептелді.", ru: "После заслушивания помощь пересчитана.", en: "The benefit was recalculated after the hearing."}
reduction-from: {kk: "Азайтуға болатын уақыт", ru: "Уменьшение возможно с", en: "Reduction possible from"}
reduction-debt: {kk: "Осы хабарламаға дейін төленген ақшадан қайтару қажет болады", ru: "Из выплаченного до этого сообщения придётся вернуть", en: "Paid before this announcement, and would have to be repaid"}
reduction-warning: {kk: "Шешімге дейін көмектің мөлшері өзгермейді. Көмек азайтылса, артық төленгенді қайтару қажет болады.", ru: "До решения размер помощи не меняется. Если помощь уменьшат, лишнее придётся вернуть.", en: "The sums do not change until the decision. If the benefit is reduced, you must repay the excess."}
reduction-payments: {kk: "Төлемдер мынадай болады", ru: "Выплаты станут такими", en: "The payments would be"}
revocation-hearing: {kk: "Күшін жою алдындағы тыңдау", ru: "Заслушивание перед отменой", en: "The hearing before a cancellation"}
revocation-we-intend: {kk: "Берілгеннің күшін жоюды жоспарлап отырмыз", ru: "Мы намерены отменить назначенное", en: "We intend to cancel your grant"}
revocation-state-open: {kk: "Берілгеннің күшін жою туралы хабарланды.", ru: "Объявлено об отмене назначенного.", en: "A cancellation of the grant is announced."}
revocation-state-refused: {kk: "Тыңдаудан кейін берілгеннің күші жойылды.", ru: "После заслушивания назначенное отменено.", en: "The grant was cancelled after the hearing."}
revocation-from: {kk: "Күшін жоюға болатын уақыт", ru: "Отмена возможна с", en: "Cancellation possible from"}
revocation-made: {kk: "Жалған құжаттарға байланысты берілгеннің күші жойылды", ru: "Назначенное отменено из-за ложных документов", en: "The grant is cancelled for false documents"}
revocation-tag: {kk: "Берілгеннің күші жойылды", ru: "Назначенное отменено", en: "Grant cancelled"}
revocation-sum: {kk: "Күші жойылған сома", ru: "Отменённая сумма", en: "Cancelled sum"}
revocation-ground: {kk: "Күшін жою негізі", ru: "Основание отмены", en: "The ground for the cancellation"}
revocation-warning:
  kk: Күші жойылса, төлемдер тоқтайды, ал төленгеннің бәрін қайтаруға тура келеді.
  ru: Если назначенное отменят, выплаты прекратятся, а всё уже выплаченное придётся вернуть.
  en: If the grant is cancelled, the payments stop, and you must repay all that was paid.
revocation-schedule:
  kk: "Қарсылық мерзімі: {0}. Шешім қабылдауға болатын ең ерте уақыт: {1}."
  ru: "Срок возражений: {0}. Решение возможно не раньше: {1}."
  en: "Objections until {0}; decision possible from {1}."
revocation-schedule-over:
  kk: "Қарсылық мерзімі өтті: шешімді қазір қабылдауға болады."
  ru: "Срок возражений прошёл: решение можно принять сейчас."
  en: "The time to object has passed: the decision can be made now."
revocation-open-document: {kk: "Шешімді ашу", ru: "Открыть решение", en: "Open the decision"}
demand-hearing: {kk: "Талап қою алдындағы тыңдау", ru: "Заслушивание перед требованием", en: "The hearing before a demand"}
demand-we-intend: {kk: "Сізге талап қоюды жоспарлап отырмыз", ru: "Мы намерены предъявить вам требование", en: "We intend to make a demand"}
demand-state-open: {kk: "Талап туралы хабарланды.", ru: "Объявлено о требовании.", en: "A demand is announced."}
demand-state-refused: {kk: "Тыңдаудан кейін талап қойылды.", ru: "После заслушивания предъявлено требование.", en: "The demand was made after the hearing."}
demand-from: {kk: "Шешім қабылдауға болатын уақыт", ru: "Решение возможно с", en: "Decision possible from"}
demand-debt: {kk: "Талап сомасы", ru: "Сумма требования", en: "The sum of the demand"}
demand-stop: {kk: "Көмек тоқтатылатын күн", ru: "Помощь прекращается с", en: "The benefit stops from"}
demand-stop-warning:
  kk: "Тоқтатылған айлар үшін төленгенді де қайтаруға тура келеді."
  ru: "Выплаченное за прекращённые месяцы тоже придётся вернуть."
  en: "What was paid for the stopped months would have to be returned too."
demand-of: {kk: "Талап, {0}", ru: "Требование от {0}", en: "The demand of {0}"}
where-to-repay: {kk: "Ақшаны қайда қайтару керек", ru: "Куда вернуть деньги", en: "Where to return the money"}
demand-repay-by: {kk: "Қайтарудың соңғы күні", ru: "Последний день возврата", en: "Last day to return it"}
demand-cancelled: {kk: "Күші жойылды", ru: "Отменено", en: "Cancelled"}
demand-to-lift:
  kk: "Талаптың күші жойылды, бірақ мекеме оны әлі есептен алған жоқ. Ол бойынша берешек талап етілмейді."
  ru: "Требование отменено, но учреждение ещё не сняло его с учёта. Долг по нему не требуют."
  en: "The demand is cancelled, but the office has yet to take it out of the balance. Its debt is not collected."
obligation-number: {kk: "{0} / {1}", ru: "{0} из {1}", en: "{0} of {1}"}
obligation-due: {kk: "Соңғы мерзімі:", ru: "Последний срок:", en: "Deadline:"}
report-figure: {kk: "Көрсеткіш", ru: "Показатель", en: "Figure"}
report-promised: {kk: "Уәде етілгені", ru: "Обещано", en: "Promised"}
report-reported: {kk: "Есеп бойынша", ru: "По отчёту", en: "Reported"}
report-below-promise: {kk: "уәдеден аз", ru: "меньше обещанного", en: "less than promised"}
report-history: {kk: "Бұрынғы жазбалар мен файлдар", ru: "Прежние записи и файлы", en: "Earlier entries and files"}
report-without-files: {kk: "Есепке файл тіркелмеген.", ru: "Файлы к отчёту не приложены.", en: "The report has no files."}
report-shows-breach:
  kk: "Есепті қабылдау мүмкін емес: оның жауаптары бойынша міндеттеме бұзылған."
  ru: "Принять отчёт нельзя: по его ответам обязательство нарушено."
  en: "The report cannot be accepted, because its answers show a breach."
report-awaits-return:
  kk: "Алушы {0} қайтарып, бұл жазылған соң есепті қабылдауға болады. Бұл үнем болса, бұзушылықты тіркеудің қажеті жоқ."
  ru: "Отчёт можно будет принять, когда получатель вернёт {0} и возврат будет записан. Если это экономия, фиксировать нарушение не нужно."
  en: "The report can be accepted once the recipient has returned {0} and that is recorded. If it is a saving, no breach need be recorded."
return-to-close-handed-in:
  kk: "Есебіңіз бойынша {0} қайтарылуға тиіс. Осы сома түскен соң есеп қабылдана алады."
  ru: "По вашему отчёту нужно вернуть {0}. Когда деньги поступят, отчёт смогут принять."
  en: "By your report, {0} is to be returned. Once the money has arrived, the report can be accepted."
return-to-close-breached:
  kk: "{0} өзіңіз қайтарсаңыз, тексеру талапсыз аяқталады."
  ru: "Если вы сами вернёте {0}, проверка завершится без требования."
  en: "If you return {0} yourself, the review ends without a demand."
obligation-repay: {kk: "Есеп бойынша қайтарылатын сома:", ru: "К возврату по расчёту:", en: "To return by the calculation:"}
revocation-quashed: {kk: "Шағым қанағаттандырылып, күшін жою туралы шешім алынып тасталды.", ru: "Жалоба удовлетворена, решение об отмене снято.", en: "A satisfied complaint has undone the cancellation."}
hearing-announced: {kk: "Алдын ала шешім", ru: "Предварительное решение", en: "Announced"}
hearing-delivered: {kk: "Табыс етілді", ru: "Вручено", en: "Delivered"}
hearing-objections-until: {kk: "Қарсылық мерзімі", ru: "Срок возражений", en: "Objections until"}
hearing-waived: {kk: "Тыңдаудан бас тартты", ru: "Отказ от заслушивания", en: "Waived"}
hearing-refuse-from: {kk: "Бас тартудың ең ерте уақыты", ru: "Отказ возможен не раньше", en: "Refusal possible from"}
hearing-objection: {kk: "Қарсылық: {}", ru: "Возражение: {}", en: "Objection: {}"}
hearing-objection-at-counter: {kk: "Кеңседе берілген қарсылық: {}", ru: "Возражение, поданное в канцелярию: {}", en: "Objection at the counter: {}"}
hearing-answer: {kk: "Мекеменің жауабы", ru: "Ответ учреждения", en: "The office's answer"}
hearing-crossed:
  kk: Бұл қарсылық қызметкерге шешім қабылданғаннан кейін жетті, сондықтан шешімде оған жауап жоқ.
  ru: Это возражение дошло до сотрудника уже после решения, поэтому в решении на него нет ответа.
  en: This objection reached the official after the decision, so the decision does not answer it.
hearing-crossed-correct:
  kk: Өтініш берушіге хабарланғанша шешімді түзетуге болады.
  ru: Пока заявитель не уведомлён, решение можно исправить.
  en: The decision can be corrected until the applicant is notified.

# The deadlines of a refusal.
announce-by:
  kk: "Бас тарту ниетін хабарлаудың соңғы күні: {0}."
  ru: "Последний день, чтобы объявить о намерении отказать: {0}."
  en: "Last day to announce a refusal: {0}."
announce-by-passed:
  kk: "Бас тарту ниетін хабарлаудың соңғы күні ({0}) өтті: бас тарту енді кешігеді."
  ru: "Последний день, чтобы объявить о намерении отказать ({0}), прошёл: отказ уже опоздает."
  en: "The last day to announce a refusal ({0}) has passed: a refusal will now be late."
announce-by-how:
  kk: "Бас тарту алдында өтініш берушіні тыңдау қажет, ал шешім мерзімі ({0}) бұл үшін ұзартылмайды. Оң шешімге бұл қатысты емес."
  ru: "Перед отказом заявителя нужно заслушать, а срок решения ({0}) для этого не продлевается. Положительного решения это не касается."
  en: "The applicant must be heard before a refusal, and the deadline ({0}) does not move for that. Granting is not affected."
schedule-announced:
  kk: "Бас тарту ниеті хабарланды. Қарсылық мерзімі: {0}. Бас тартуға болатын ең ерте уақыт: {1}."
  ru: "О намерении отказать объявлено. Срок возражений: {0}. Отказ возможен не раньше: {1}."
  en: "A refusal was announced. Objections until {0}; refusal possible from {1}."
schedule-objected: {kk: "Өтініш берушіден қарсылық түсті.", ru: "От заявителя поступило возражение.", en: "The applicant has objected."}
schedule-waived:
  kk: "Өтініш беруші тыңдаусыз шешуді сұрады: шешімді қазір қабылдауға болады."
  ru: "Заявитель попросил решить без заслушивания: решение можно принять сейчас."
  en: "The applicant waived the hearing: the decision can be made now."
queue-complaint: {kk: "Шағым № {0}", ru: "Жалоба № {0}", en: "Complaint {0}"}
queue-due-soon: {kk: "мерзімі жақын", ru: "скоро срок", en: "due soon"}
payment-due-by: {kk: "Төлеу мерзімі: {0}", ru: "Срок выплаты: {0}", en: "To be paid by {0}"}
goods-due-by: {kk: "Беру мерзімі: {0}", ru: "Срок выдачи: {0}", en: "To be handed over by {0}"}
payment-waits-for-account:
  kk: "Төлем алушының шотын күтіп тұр. Шот берілгенде мерзім қайта басталады."
  ru: "Выплата ждёт счёта получателя. Когда он будет указан, срок начнётся заново."
  en: "The payment waits for the recipient's account. The time limit starts anew once it is given."

# The complaints on a case's page.
complaint-number: {kk: "№ {0} шағым", ru: "Жалоба № {0}", en: "Complaint {0}"}
complaint-late: {kk: "мерзімі өткен соң берілген", ru: "подана после срока", en: "filed late"}
complaint-was-due: {kk: "шағымданудың соңғы күні: {0}", ru: "последний день для жалобы: {0}", en: "the last day to complain was {0}"}
complaint-overdue: {kk: "мерзімі өтті", ru: "срок истёк", en: "overdue"}
complaint-received: {kk: "Шағымыңыз тіркелді", ru: "Ваша жалоба принята", en: "We have your complaint"}
complaint-listed:
  kk: "Шағымыңыз қаралып жатыр. Жауап берудің соңғы күні: {0}"
  ru: "Вашу жалобу рассматривают. Последний день для ответа: {0}"
  en: "Your complaint is being considered. The answer is due by {0}"
complaint-listed-late: {kk: "Шағымыңызға жауап кешігіп жатыр", ru: "Ответ на вашу жалобу задерживается", en: "The answer to your complaint is overdue"}
complaint-to-answer:
  kk: Шағымды қанағаттандыру немесе жоғары тұрған органға жіберу керек
  ru: Жалобу нужно удовлетворить или направить в вышестоящий орган
  en: The complaint must be satisfied or passed to the higher body
complaint-passed-on: {kk: "Шағым жоғары тұрған органда", ru: "Жалоба в вышестоящем органе", en: "The complaint is with the higher body"}
complaint-who-has-it: {kk: "Қазір кімде", ru: "У кого сейчас", en: "Who has it"}
complaint-higher-body: {kk: "Жоғары тұрған орган", ru: "Вышестоящий орган", en: "The higher body"}
complaint-pass-on-by: {kk: "Шешу не жіберу мерзімі", ru: "Решить или направить до", en: "Satisfy or pass on by"}
complaint-answer-by: {kk: "Жауап беру мерзімі", ru: "Ответ не позднее", en: "The answer is due by"}
complaint-extended: {kk: "Мерзім неге ұзартылды", ru: "Почему срок продлён", en: "Why it takes longer"}
complaint-wait:
  kk: Сізден ештеңе талап етілмейді. Жауап осы бетте шығады, оны кеңседен де алуға болады.
  ru: От вас ничего не требуется. Ответ появится на этой странице, его можно получить и в канцелярии.
  en: You do not have to do anything. The answer will appear on this page, and the counter has it too.
complaint-no-answer:
  kk: Жауап кешігіп жатыр. Мекемеге хабарласыңыз немесе әкімшілік сотқа жүгініңіз.
  ru: Ответ задерживается. Свяжитесь с учреждением или обратитесь в административный суд.
  en: The answer is late. Contact the office, or go to an administrative court.
complaint-next: {kk: "Әрі қарай не болады", ru: "Что дальше", en: "What comes next"}
complaint-content: {kk: "Шағым мәтіні және қолхат", ru: "Текст жалобы и расписка", en: "The complaint and its receipt"}
complaint-through-cabinet: {kk: "кабинет арқылы", ru: "через кабинет", en: "from the cabinet"}
complaint-through-chancellery: {kk: "кеңсе арқылы", ru: "через канцелярию", en: "at the counter"}
complaint-enclosed: {kk: "Қоса берілгені", ru: "Приложено", en: "Enclosed"}
complaint-scan-of-decision: {kk: "Шешімнің көшірмесі", ru: "Копия решения", en: "A copy of the decision"}
complaint-scan-of-request: {kk: "Өтініштің көшірмесі", ru: "Копия заявления", en: "A copy of the request"}
complaint-resumption-awaited:
  kk: Көмек әлі қайта жалғасқан жоқ. Мұны мекеме жасайды, сізден ештеңе талап етілмейді.
  ru: Помощь ещё не возобновлена. Это сделает учреждение, от вас ничего не требуется.
  en: The benefit has not been resumed yet. The office does that; you do not have to do anything.
complaint-resume-by-hand:
  kk: Көмек әлі қайта жалғасқан жоқ. Ол екінші қызметкердің растауын күтпесе, оны орындаушы жалғастырады; кедергі болса, жүйе көрсетеді.
  ru: Помощь ещё не возобновлена. Если возобновление не ждёт подтверждения второго сотрудника, его проводит исполнитель; система покажет, что мешает.
  en: The benefit has not been resumed yet. Unless that waits for a second official, an executor resumes it and is told what stands in the way.
restoration-awaited:
  kk: Шағым қанағаттандырылды, бірақ берілгені әлі қалпына келтірілген жоқ. Мұны мекеме жасайды, сізден ештеңе талап етілмейді.
  ru: Жалоба удовлетворена, но назначенное ещё не восстановлено. Это сделает учреждение, от вас ничего не требуется.
  en: The complaint was satisfied, but the grant has not been restored yet. The office does that; you do not have to do anything.
reduction-to-undo:
  kk: Шағым қанағаттандырылды, бірақ сомалар әлі қалпына келтірілген жоқ. Шешім қабылдайтын қызметкер осы бетте азайтудың күшін жояды.
  ru: Жалоба удовлетворена, но суммы ещё не восстановлены. Сотрудник, принимающий решение, отменяет уменьшение на этой странице.
  en: The complaint was satisfied, but the sums have not been restored yet. The deciding official undoes the reduction on this page.
restoration-by-hand:
  kk: Шағым қанағаттандырылды, бірақ берілгені әлі қалпына келтірілген жоқ. Ол екінші қызметкердің растауын күтпесе, оны орындаушы қалпына келтіреді.
  ru: Жалоба удовлетворена, но назначенное ещё не восстановлено. Если восстановление не ждёт подтверждения второго сотрудника, его проводит исполнитель.
  en: The complaint was satisfied, but the grant has not been restored yet. Unless that waits for a second official, an executor restores it.
complaint-open-payments: {kk: "Төлемдерді ашу", ru: "Открыть выплаты", en: "Open the payments"}
complaint-offer-decision: {kk: "Шешіммен келіспейсіз бе?", ru: "Не согласны с решением?", en: "Do you disagree with the decision?"}
complaint-stop-ground: {kk: "Тоқтатудың негізі", ru: "Основание прекращения", en: "The ground for the stop"}
complaint-offer-silence: {kk: "Жауап беру мерзімі өтіп кетті", ru: "Срок ответа истёк", en: "Our answer is overdue"}
complaint-awaits-number: {kk: "Шағым қабылданды", ru: "Жалоба принята", en: "The complaint is received"}
complaint-awaits-number-why:
  kk: Іс мәліметтері кешігіп жатыр, сондықтан шағым нөмірі мен қолхатын кейінірек алады. Ол қабылданған уақытта берілген болып есептеледі, қайта берудің қажеті жоқ.
  ru: Сведения по делу задерживаются, поэтому номер и расписка появятся позже. Жалоба считается поданной в момент приёма, подавать её снова не нужно.
  en: The case's data is delayed, so its number and receipt will follow. It counts from when it was received, and need not be filed again.
complaint-not-registered: {kk: "Шағым тіркелмеді", ru: "Жалоба не зарегистрирована", en: "The complaint was not registered"}
complaint-received-at: {kk: "Қабылданған уақыты: {0}", ru: "Время приёма: {0}", en: "Received: {0}"}
complaint-at-counter:
  kk: Шағымды мекеменің кеңсесіне әкелуге де болады. Шағым бергеннен жағдайыңыз нашарламайды.
  ru: Жалобу можно и принести в канцелярию учреждения. Из-за жалобы ваше положение не ухудшится.
  en: You can also bring the complaint to the office's counter. Complaining cannot leave you worse off.
debt-disputed:
  kk: "Даулы сома: {0}. Шағым берілгендіктен, оны қайтару талап етілмейді."
  ru: "Спорная сумма: {0}. Подана жалоба, поэтому возврата не требуют."
  en: "Disputed: {0}. Because of the complaint, it is not asked for."
debt-disputed-short: {kk: "Даулы сома: {0}", ru: "Спорная сумма: {0}", en: "Disputed: {0}"}
debt-disputed-part:
  kk: "Оның ішінде шағымға байланысты талап етілмейтіні: {0}"
  ru: "Из них не требуют из-за жалоб: {0}"
  en: "Of this, not asked for because of complaints: {0}"

# A cancelled decision, and the case in which it is made again.
cancelled-tag: {kk: "Шешімнің күші жойылды", ru: "Решение отменено", en: "Decision cancelled"}
cancelled-refusal: {kk: "Бұл бас тартудың күші жойылды", ru: "Этот отказ отменён", en: "This refusal is cancelled"}
cancelled-grant: {kk: "Бұл шешімнің күші жойылды", ru: "Это решение отменено", en: "This decision is cancelled"}
cancelled-on-complaint: {kk: "{}, шағым бойынша.", ru: "{}, по жалобе.", en: "{}, after a complaint."}
cancelled-unasked: {kk: "{}, басшының шешімімен.", ru: "{}, решением руководителя.", en: "{}, by the head of the office."}
cancelled-goes-on-in: {kk: "Өтініш жаңа іске көшірілді: №\u00a0{}.", ru: "Заявление перенесено в новое дело №\u00a0{}.", en: "The application has moved to a new case, {}."}
cancelled-no-new-application: {kk: "Қайта өтініш берудің және құжат әкелудің қажеті жоқ.", ru: "Подавать заявление и приносить документы заново не нужно.", en: "You need not apply or bring your documents again."}
cancelled-grant-goes-on: {kk: "Жаңа шешім шыққанша, бұрын берілгеннің бәрі сақталады.", ru: "До нового решения всё, что было предоставлено, сохраняется.", en: "Everything that was granted goes on until there is a new decision."}
cancelled-contract-stands: {kk: "Қол қойылған шарт күшінде қалады.", ru: "Подписанный договор остаётся в силе.", en: "The signed contract stays in force."}
cancelled-grant-replaced: {kk: "Бұдан былай көмек №\u00a0{} іс бойынша беріледі. Бұрын төленгені есепке алынды.", ru: "Дальше помощь идёт по делу №\u00a0{}. Уже выплаченное зачтено.", en: "The benefit now goes on in the case {}. What was paid counts towards it."}
cancelled-reason: {kk: "Себебі", ru: "Причина", en: "Reason"}
cancelled-open-successor: {kk: "Жаңа істі ашу", ru: "Открыть новое дело", en: "Open the new case"}
cancelled-old-decision: {kk: "Күші жойылған шешім", ru: "Отменённое решение", en: "The cancelled decision"}
cancelled-why-refused: {kk: "Бұрын неге бас тартылған еді", ru: "Почему раньше было отказано", en: "Why it had been refused"}
cancelled-moved-to: {kk: "жалғасы: №\u00a0{}", ru: "продолжение: №\u00a0{}", en: "continued in {}"}
anew-of: {kk: "№\u00a0{} істің жалғасы", ru: "продолжение дела №\u00a0{}", en: "continues {}"}
anew-heading: {kk: "Бұрынғы шешімнің күші жойылған", ru: "Прежнее решение отменено", en: "The earlier decision was cancelled"}
anew-applied: {kk: "Бұл – сол өтініш. Құқықтар ол берілген күннен есептеледі: {}.", ru: "Это то же заявление. Права считаются со дня его подачи ({}).", en: "This is the same application. Rights count from the day on which it was filed: {}."}
anew-least: {kk: "Жаңа сома бұрынғыдан ({}) кем болмайды. Төленгені есепке алынады.", ru: "Новая сумма не может быть меньше прежней ({}). Выплаченное будет зачтено.", en: "The new sum cannot be less than the earlier one ({}). What was paid counts towards it."}
anew-contract-sum: {kk: "Жаңа шарт тек айырмаға жасалады: {}. Бұрынғы шарт күшінде қалады.", ru: "Новый договор заключается только на разницу: {}. Прежний договор остаётся в силе.", en: "The new contract covers only the difference: {}. The earlier contract stays in force."}
anew-earlier-case: {kk: "Бұрынғы іс: №\u00a0{}", ru: "Прежнее дело №\u00a0{}", en: "Earlier case {}"}
benefit-replaced: {kk: "Жаңа шешіммен ауыстырылды", ru: "Заменено новым решением", en: "Replaced by a new decision"}
paper-cancelled: {kk: "Құжат түпнұсқа, бірақ ондағы шешімнің күші жойылған: {}.", ru: "Документ подлинный, но решение в нём отменено ({}).", en: "The document is genuine, but its decision was cancelled on {}."}
paper-revoked: {kk: "Құжат түпнұсқа, бірақ ол бойынша берілгеннің күші жойылған.", ru: "Документ подлинный, но назначенное по нему отменено.", en: "The document is genuine, but its grant was cancelled."}
paper-quashed: {kk: "Құжат түпнұсқа, бірақ ондағы шешім алынып тасталған.", ru: "Документ подлинный, но решение в нём отменено.", en: "The document is genuine, but its decision has been undone."}
paper-replaced-by: {kk: "Оны №\u00a0{} істегі шешім ауыстырады. Құжаттың өзі өзгертілмейді.", ru: "Его заменяет решение по делу №\u00a0{}. Сам документ не изменяется.", en: "The decision in the case {} replaces it. The document itself does not change."}
anew-added-sum: {kk: "жаңа шешім {} қосты", ru: "новое решение добавило {}", en: "the new decision added {}"}
revocation-debt: {kk: "Осы хабарламаға дейін жіберілгеннен қайтарылатын ең көп сома", ru: "Из отправленного до этого сообщения придётся вернуть не более", en: "The most to repay of what was sent before this announcement"}
complaint-tell-on-paper:
  kk: Өтініш берушіде кабинет те, электрондық пошта да жоқ. Қолхат пен нәтиже туралы хабарламаны басып шығарып, қолына беріңіз не поштамен жіберіңіз.
  ru: У заявителя нет ни кабинета, ни электронной почты. Расписку и уведомление о результате распечатайте и вручите или отправьте почтой.
  en: The applicant has neither a cabinet nor e-mail. Print the receipt and the notice of the outcome, and hand them over or post them.
