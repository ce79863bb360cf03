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
complaint-tell-on-paper:
  kk: Өтініш берушіде кабинет те, электрондық пошта да жоқ. Қолхат пен нәтиже туралы хабарламаны басып шығарып, қолына беріңіз не поштамен жіберіңіз.
  ru: У заявителя нет ни кабинета, ни электронной почты. Расписку и уведомление о результате распечатайте и вручите или отправьте почтой.
  en: The applicant has neither a cabinet nor e-mail. Print the receipt and the notice of the outcome, and hand them over or post them.
complaint-resumption-awaited:
  kk: Көмек әлі қайта жалғасқан жоқ. Мұны мекеме жасайды, Сізден ештеңе талап етілмейді.
  ru: Помощь ещё не возобновлена. Это сделает учреждение, от вас ничего не требуется.
  en: The benefit has not been resumed yet. The office does that; you do not have to do anything.
complaint-resume-by-hand:
  kk: Көмек әлі қайта жалғасқан жоқ. Ол екінші қызметкердің растауын күтпесе, оны орындаушы жалғастырады; кедергі болса, жүйе көрсетеді.
  ru: Помощь ещё не возобновлена. Если возобновление не ждёт подтверждения второго сотрудника, его проводит исполнитель; система покажет, что мешает.
  en: The benefit has not been resumed yet. Unless that waits for a second official, an executor resumes it and is told what stands in the way.
complaint-open-payments: {kk: "Төлемдерді ашу", ru: "Открыть выплаты", en: "Open the payments"}
complaint-offer-decision: {kk: "Шешіммен келіспейсіз бе?", ru: "Не согласны с решением?", en: "Do you disagree with the decision?"}
complaint-stop-ground: {kk: "Тоқтатудың негізі", ru: "Основание прекращения", en: "The ground for the stop"}
complaint-offer-silence: {kk: "Жауап беру мерзімі өтіп кетті", ru: "Срок ответа истёк", en: "Our answer is overdue"}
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
