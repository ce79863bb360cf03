problems:
  unknown-application:
    title: {kk: Мұндай өтініш табылмады, ru: Такое заявление не найдено, en: There is no such application}
    fix:
      kk: Өтініштің нөмірін тексеріңіз.
      ru: Проверьте номер заявления.
      en: Check the application's number.
  case-ended:
    title: {kk: "Іс аяқталған", ru: "Дело завершено", en: "The case has ended"}
    detail:
      kk: "Аяқталған уақыты: {ended_at}. Нәтижесі: {outcome:statuses}."
      ru: "Завершено: {ended_at}. Исход: {outcome:statuses}."
      en: "It ended on {ended_at}. Outcome: {outcome:statuses}."
    fix:
      kk: "Бұл іс бойынша енді әрекет жасалмайды; қажет болса, жаңа өтініш тапсырыңыз."
      ru: "По этому делу больше нет действий; при необходимости подайте новое заявление."
      en: "Nothing more can be done in this case; file a new application if one is needed."
  already-done:
    title: {kk: Бұл қадам орындалып қойған, ru: Этот шаг уже выполнен, en: This step is done already}
    detail: {kk: "Қадам: {step}.", ru: "Шаг: {step}.", en: "The step is {step}."}
    fix:
      kk: Істің барысын қарап, келесі ашық қадамды орындаңыз.
      ru: Посмотрите ход дела и выполните следующий открытый шаг.
      en: Look at the case and carry out the step that is open.
  not-in-this-case:
    title: {kk: Бұл істе ондай қадам жоқ, ru: В этом деле такого шага нет, en: This step does not apply to this case}
    detail: {kk: "Қадам: {step}.", ru: "Шаг: {step}.", en: "The step is {step}."}
    fix:
      kk: Істің барысын қарап, келесі ашық қадамды орындаңыз.
      ru: Посмотрите ход дела и выполните следующий открытый шаг.
      en: Look at the case and carry out the step that is open.
  step-not-open-yet:
    title: {kk: "Бұл қадамның кезегі әлі келген жоқ", ru: "Очередь этого шага ещё не наступила", en: "This step is not open yet"}
    detail:
      kk: "Қадам: {step}. Алдымен орындалуға тиіс: {awaited}. Қазір кезегі келгені: {expected}."
      ru: "Шаг: {step}. Сначала должно быть выполнено: {awaited}. Сейчас очередь за этим: {expected}."
      en: "The step: {step}. To be done before it: {awaited}. Whose turn it is now: {expected}."
    fix:
      kk: "Күтілген қадам орындалған болса, бір секундтан кейін қайталаңыз; әйтпесе алдымен сол қадамды орындаңыз."
      ru: "Если ожидаемый шаг уже выполнен, повторите через секунду; иначе сначала выполните его."
      en: "If the earlier step has just been done, try again in a second. Otherwise do that step first."
  not-begun-yet:
    title: {kk: "Бұл қадамның уақыты әлі келген жоқ", ru: "Время этого шага ещё не наступило", en: "It is too early for this step"}
    detail: {kk: "Басталады: {begins}.", ru: "Начало: {begins}.", en: "It begins: {begins}."}
    fix: {kk: "Сол уақыттан кейін қайталаңыз.", ru: "Повторите после этого времени.", en: "Do it after that."}
  not-in-custody:
    title: {kk: "Іс қазір басқа жерде қаралып жатыр", ru: "Дело сейчас рассматривают в другом месте", en: "Another office is handling the case now"}
    detail:
      kk: "Қазір кімде: {custodian:custodians}."
      ru: "У кого оно сейчас: {custodian:custodians}."
      en: "It is now with: {custodian:custodians}."
    fix:
      kk: "Шешімді солар қабылдайды; істің барысын жеке кабинеттен қараңыз."
      ru: "Решение примут там; следите за ходом дела в личном кабинете."
      en: "That office decides. Follow the case in the personal cabinet."
  no-such-step:
    title: {kk: "Рәсімде мұндай қадам жоқ", ru: "В процедуре нет такого шага", en: "The procedure has no such step"}
    fix:
      kk: "Қызметтің сипаттамасынан қандай қадамдар бар екенін қараңыз."
      ru: "Посмотрите в описании услуги, какие шаги в ней есть."
      en: "The service's description shows which steps it has."
  far-from-now:
    title: {kk: Көрсетілген күн бүгіннен тым алыс, ru: Указанный день слишком далёк от сегодняшнего, en: The day given is too far from today}
    detail: {kk: "Көрсетілгені: {stated}. Қазір: {now}.", ru: "Указано: {stated}. Сейчас: {now}.", en: "Given: {stated}. It is now {now}."}
    fix: {kk: Жылын тексеріңіз., ru: Проверьте год., en: Check the year.}
  in-the-future:
    title: {kk: "Көрсетілген уақыт әлі келген жоқ", ru: "Указанное время ещё не наступило", en: "The time given is in the future"}
    detail: {kk: "Көрсетілгені: {stated}. Қазір: {now}.", ru: "Указано: {stated}. Сейчас: {now}.", en: "Given: {stated}. It is now {now}."}
    fix: {kk: "Қазіргі уақыттан кеш емес уақытты көрсетіңіз.", ru: "Укажите время не позже настоящего.", en: "Give a time that isn't later than now."}
  before-its-ground:
    title: {kk: "Көрсетілген уақыт тым ерте", ru: "Указанное время слишком раннее", en: "The time given is too early"}
    detail:
      kk: "Көрсетілгені: {stated}. Ең ерте мүмкін уақыт: {ground}."
      ru: "Указано: {stated}. Самое раннее возможное время: {ground}."
      en: "Given: {stated}. The earliest possible time is {ground}."
    fix: {kk: "Алдыңғы қадамнан кейінгі уақытты көрсетіңіз.", ru: "Укажите время после предыдущего шага.", en: "Give a time after the previous step."}
  not-provided-for:
    title:
      kk: "Қызмет тәртібі мұны көздемейді"
      ru: "Порядок оказания услуги этого не предусматривает"
      en: "The rules of the service don't provide for this"
    detail: {kk: "Сұралғаны: {what:changes}.", ru: "Запрошено: {what:changes}.", en: "Requested: {what:changes}."}
    fix: {kk: "Істі бұл әрекетсіз жалғастырыңыз.", ru: "Продолжайте дело без этого действия.", en: "Continue the case without it."}
  corrections-awaited:
    title: {kk: Өтініш берушінің түзетулері күтілуде, ru: Ожидаются исправления заявителя, en: The applicant's corrections are awaited}
    detail: {kk: "Жауап беру мерзімінің соңы: {until}.", ru: "Срок ответа истекает: {until}.", en: "The deadline for the answer is {until}."}
    fix:
      kk: Жауапты немесе осы мерзімнің өтуін күтіңіз; осы уақытта мерзімдер тоқтап тұрады.
      ru: Дождитесь ответа или окончания этого срока; сроки в это время не текут.
      en: Wait for the answer or for that deadline. All other time limits are paused meanwhile.
  stands-already:
    title: {kk: Өтінішті қарау тоқтатыла тұрған, ru: Рассмотрение заявления уже приостановлено, en: The case is suspended already}
    detail: {kk: "Қай уақытқа дейін: {until}.", ru: "До какого времени: {until}.", en: "It is suspended until {until}."}
    fix:
      kk: Алдымен істі жалғастырыңыз немесе осы мерзімді күтіңіз.
      ru: Сначала возобновите дело или дождитесь этого момента.
      en: Resume the case first, or wait until then.
  not-suspended:
    title: {kk: Өтінішті қарау тоқтатыла тұрған жоқ, ru: Рассмотрение заявления не приостановлено, en: The case isn't suspended}
    fix:
      kk: Жалғастыратын ештеңе жоқ; істің барысын қараңыз.
      ru: Возобновлять нечего; посмотрите ход дела.
      en: There is nothing to resume. Check the state of the case.
  ends-before-it-begins:
    title: {kk: Тоқтата тұрудың соңы басынан бұрын, ru: Приостановление кончается раньше начала, en: The suspension ends before it begins}
    detail:
      kk: "Басы: {begins}; соңы: {until}."
      ru: "Начало: {begins}; конец: {until}."
      en: "It begins at {begins} and ends at {until}."
    fix:
      kk: Басталуынан кейінгі уақытты көрсетіңіз.
      ru: Укажите момент позже начала.
      en: Give an end that is later than the beginning.
  not-longer:
    title: {kk: "Мұндай мерзім беруге болмайды", ru: "Такой срок дать нельзя", en: "This time limit is not allowed"}
    detail: {kk: "Ең ұзақ мерзім: {most}.", ru: "Самый долгий срок: {most}.", en: "The longest time limit is {most}."}
    fix:
      kk: "Қазіргіден ұзақ, бірақ рұқсат етілгеннен аспайтын мерзімді көрсетіңіз."
      ru: "Укажите срок дольше нынешнего, но не дольше разрешённого."
      en: "Give a time limit that is longer than the current one and within the maximum."
  term-over:
    title: {kk: Мерзім өтіп кеткен, ru: Срок уже истёк, en: The deadline has already passed}
    detail: {kk: "Мерзімнің соңы: {due}.", ru: "Срок истёк: {due}.", en: "It was due at {due}."}
    fix:
      kk: Өткен мерзім ұзартылмайды; рәсімді (іс-қимылды) орындаңыз, кешіккені істің барысында көрінеді.
      ru: Истёкший срок не продлевают; выполните процедуру (действие), опоздание будет видно в ходе дела.
      en: A deadline that has passed cannot be extended. Carry out the action; the case will show that it was late.
  assigned-to-another:
    title: {kk: Өтініш басқа орындаушыға берілген, ru: Заявление поручено другому исполнителю, en: The application is assigned to another executor}
    fix:
      kk: Орындаушыны ауыстыру үшін басшыға хабарласыңыз.
      ru: Чтобы сменить исполнителя, обратитесь к руководителю.
      en: Ask the head to assign another executor.
  registration-annulled:
    title: {kk: "Бұл өтініш қате ЖСН-мен тіркелген", ru: "Это заявление зарегистрировано с неверным ИИН", en: "This application was registered under the wrong IIN"}
    fix: {kk: "Жұмысты дұрыс ЖСН-мен тіркелген өтініште жалғастырыңыз.", ru: "Продолжайте работу в заявлении с верным ИИН.", en: "Continue in the application that has the right IIN."}
  unknown-ground:
    title: {kk: "Мұндай негіз жоқ", ru: "Такого основания нет", en: "There is no such ground"}
    fix: {kk: "Негізді тізімнен таңдаңыз.", ru: "Выберите основание из списка.", en: "Choose a ground from the list."}
  refusal-ground-needs-step:
    title: {kk: "Бұл негіз істе расталмаған", ru: "Это основание в деле не подтверждено", en: "Nothing in the case shows this ground"}
    detail:
      kk: "Ол «{step}» қадамының нәтижесіне сүйенеді, ал бұл істе ол қадам орындалмаған."
      ru: "Оно опирается на результат шага «{step}», а в этом деле он не выполнен."
      en: "It rests on the result of “{step}”, which has not been done in this case."
    fix: {kk: "Басқа негізді таңдаңыз.", ru: "Выберите другое основание.", en: "Choose another ground."}
  refusal-ground-needs-other-outcome:
    title: {kk: "Бұл негіз осы іске қолданылмайды", ru: "Это основание к делу не применимо", en: "This ground does not apply to the case"}
    detail:
      kk: "Ол үшін «{step}» қадамының нәтижесі «{needed:outcomes}» болуы керек, ал істегі нәтиже – «{outcome:outcomes}»."
      ru: "Для него шаг «{step}» должен иметь результат «{needed:outcomes}», а в деле – «{outcome:outcomes}»."
      en: "It needs “{step}” to end in “{needed:outcomes}”, but the result was “{outcome:outcomes}”."
    fix: {kk: "Басқа негізді таңдаңыз.", ru: "Выберите другое основание.", en: "Choose another ground."}
  income-not-above-threshold:
    title: {kk: "Табыс шектен аспайды", ru: "Доход не превышает порога", en: "The income isn't above the threshold"}
    detail:
      kk: "Есептеу бойынша жан басына шаққандағы айлық табыс {threshold:money} теңгеден аспайды ({figure:money} теңгенің {percent} %-ы)."
      ru: "По расчёту среднедушевой доход в месяц не выше {threshold:money} тенге ({percent} % от {figure:money} тенге)."
      en: "The calculated monthly income per head is not above {threshold:money} tenge ({percent} % of {figure:money} tenge)."
    fix:
      kk: "Басқа негізді таңдаңыз. Есептеу қате болса, алдымен оны түзету керек."
      ru: "Выберите другое основание. Если расчёт ошибочен, его нужно сначала исправить."
      en: "Choose another ground. If the calculation is wrong, it must be corrected first."
  no-bank-account:
    title: {kk: "Қазақстанда мұндай банк шоты болмайды", ru: "Такого счёта в банке Казахстана быть не может", en: "No bank account in Kazakhstan can have this number"}
    fix: {kk: "KZ әріптерінен басталатын 20 таңбаны банк анықтамасымен салыстырыңыз.", ru: "Сверьте все 20 знаков, начиная с KZ, со справкой банка.", en: "Compare all 20 characters, starting with KZ, with the bank's letter."}
  bank-accounts-withheld:
    title: {kk: "Банк шоттары сіздің рөліңізге көрсетілмейді", ru: "Банковские счета вашей роли не показываются", en: "Bank accounts are not shown to your role"}
    detail: {kk: "Оларды төлем жасайтын қызметкер, басшы және аудитор көреді.", ru: "Их видят сотрудник, который проводит выплаты, руководитель и аудитор.", en: "They are for the official who pays, the head and the auditor."}
    fix: {kk: "Жауапты орындаушыға немесе басшыға жүгініңіз.", ru: "Обратитесь к ответственному исполнителю или руководителю.", en: "Ask the executor or the head."}
