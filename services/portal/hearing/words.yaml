hearing: {kk: "Бас тарту алдындағы тыңдау", ru: "Заслушивание перед отказом", en: "The hearing before a refusal"}
hearing-not-final: {kk: "Шешім әлі түпкілікті емес", ru: "Решение ещё не окончательное", en: "Not decided yet"}
hearing-we-intend: {kk: "Сізге бас тартуды жоспарлап отырмыз", ru: "Мы намерены Вам отказать", en: "We intend to refuse"}
hearing-listed:
  kk: "Сізге бас тартылуы мүмкін. Қарсылық білдіру мерзімі: {}"
  ru: "Вам могут отказать. Возразить можно не позднее: {}"
  en: "We intend to refuse. You may object until {}"
hearing-listed-late:
  kk: Сізге бас тартылуы мүмкін. Шешім шыққанша қарсылық білдіре аласыз.
  ru: Вам могут отказать. Пока решение не принято, можно возразить.
  en: We intend to refuse. You may object until the decision is made.
hearing-objection-received: {kk: "Қарсылығыңызды қарап жатырмыз", ru: "Мы рассматриваем Ваше возражение", en: "We are considering your objection"}
hearing-you-waived: {kk: "Сіз қарсылығыңыз жоқ екенін хабарладыңыз", ru: "Вы сообщили, что не возражаете", en: "You said that you have no objections"}
hearing-decision-any-time:
  kk: Шешім кез келген уақытта қабылдануы мүмкін. Ол туралы Сізге хабарлаймыз.
  ru: Решение могут принять в любое время. Мы Вам о нём сообщим.
  en: The decision may be made at any time. We will tell you of it.
hearing-object-until: {kk: "Келіспесеңіз, осы уақытқа дейін айтыңыз:", ru: "Если Вы не согласны, скажите нам не позднее:", en: "If you disagree, tell us by:"}
hearing-add-until: {kk: "Қосарыңыз болса, осы уақытқа дейін айтыңыз:", ru: "Если хотите что-то добавить, скажите нам не позднее:", en: "If you have more to say, tell us by:"}
hearing-time-over:
  kk: Қарсылық білдіру мерзімі өтті. Бірақ шешім қабылданғанша қарсылықты әлі де қараймыз.
  ru: Срок для возражения прошёл. Но пока решение не принято, мы его ещё рассмотрим.
  en: The time to object has passed. We still consider an objection until the decision is made.
hearing-object-more: {kk: "Тағы қосу", ru: "Добавить ещё", en: "Add something"}
hearing-at-counter:
  kk: Құжат тапсырған жерге келіп, жазбаша не ауызша айтуға да болады. Жеке куәлігіңізді ала келіңіз.
  ru: Можно также прийти туда, где Вы подавали документы, и возразить письменно или устно. Возьмите удостоверение личности.
  en: You can also come to the counter and object in writing or in person. Bring your identity card.
hearing-if-silent:
  kk: Ештеңе істемесеңіз, шешім мерзім өткен соң қабылданады. Оған шағым беруге болады.
  ru: Если ничего не делать, решение примут, когда пройдёт срок. Его можно будет обжаловать.
  en: If you do nothing, the decision is made when the time has passed. You can complain of it.
hearing-open-document: {kk: "Алдын ала шешімді ашу", ru: "Открыть предварительное решение", en: "Open the preliminary decision"}
hearing-your-objections: {kk: "Сіздің қарсылығыңыз", ru: "Ваши возражения", en: "Your objections"}
hearing-state-open: {kk: "Бас тарту туралы алдын ала хабарланды.", ru: "Заявитель предупреждён об отказе.", en: "A refusal is announced."}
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
hearing-announced: {kk: "Алдын ала шешім", ru: "Предварительное решение", en: "Announced"}
hearing-delivered: {kk: "Табыс етілді", ru: "Вручено", en: "Delivered"}
hearing-objections-until: {kk: "Қарсылық мерзімі", ru: "Срок возражений", en: "Objections until"}
hearing-waived: {kk: "Тыңдаудан бас тартты", ru: "Отказ от заслушивания", en: "Waived"}
hearing-refuse-from: {kk: "Бас тартудың ең ерте уақыты", ru: "Отказ возможен не раньше", en: "Refusal possible from"}
hearing-deliver-on-paper:
  kk: Өтініш берушінің кабинеті де, электрондық поштасы да жоқ. Алдын ала шешімді басып шығарып, табыс етіңіз де, күнін жазыңыз.
  ru: У заявителя нет ни кабинета, ни электронной почты. Распечатайте предварительное решение, вручите его и запишите день вручения.
  en: The applicant has neither a cabinet nor an e-mail address. Print the preliminary decision, deliver it and record the day.
hearing-objection: {kk: "Қарсылық: {}", ru: "Возражение: {}", en: "Objection: {}"}
hearing-objection-at-counter: {kk: "Кеңседе берілген қарсылық: {}", ru: "Возражение, поданное в канцелярию: {}", en: "Objection at the counter: {}"}
hearing-answer: {kk: "Мекеменің жауабы", ru: "Ответ учреждения", en: "The office's answer"}
hearing-crossed:
  kk: Бұл қарсылық қызметкерге шешім қабылданғаннан кейін жетті, сондықтан бас тартуда оған жауап жоқ.
  ru: Это возражение дошло до сотрудника уже после решения, поэтому в отказе на него нет ответа.
  en: This objection reached the official after the decision, so the refusal does not answer it.
hearing-crossed-correct:
  kk: Өтініш берушіге хабарланғанша шешімді түзетуге болады.
  ru: Пока заявитель не уведомлён, решение можно исправить.
  en: The decision can be corrected until the applicant is notified.
