commands:
  pass-on:
    title: {kk: "Құжаттарды жіберу", ru: "Направить документы", en: "Forward the documents"}
    effect:
      kk: Құжаттарды келесі лауазымды адам алады, мерзім соған есептеле бастайды.
      ru: Документы получит следующий исполнитель, срок пойдёт для него.
      en: The next office receives the documents, and its time limit starts.
    done: {kk: "Құжаттар жіберілді", ru: "Документы направлены", en: "The documents are forwarded"}
    fields:
      step: {title: {kk: "Қай іс-қимыл", ru: "Какое действие", en: "Which action"}}
  inquire:
    title: {kk: "Құжаттардың толықтығын белгілеу", ru: "Записать, все ли документы на месте", en: "Record whether a document is missing"}
    effect:
      kk: "Бәрі орнында болса, растай салыңыз. Құжат жетіспесе, сұрау хатын жазыңыз. Хатсыз сұратсаңыз, төменде кімнен не сұратылғанын көрсетіңіз: шешім мерзімі ұзарады."
      ru: "Если всё на месте, просто подтвердите. Если чего-то не хватает, составьте письмо-запрос. Если запросили без письма, напишите ниже, у кого и что: срок решения станет длиннее."
      en: "If nothing is missing, just confirm. Otherwise write a request letter. If you asked without one, state below what you requested and from whom. The time limit for the decision is then longer."
    done: {kk: "Құжаттардың толықтығы белгіленді", ru: "Проверка документов записана", en: "The check of the documents is recorded"}
    fields:
      asked:
        title: {kk: "Кімнен не сұратылды", ru: "У кого и что запрошено", en: "What you requested, and from whom"}
        hint: {kk: "Бәрі орнында болса, бос қалдырыңыз", ru: "Оставьте пустым, если ничего не нужно", en: "Leave it empty if nothing is missing"}
  write-inquiry:
    title: {kk: "Хатпен сұрату", ru: "Запросить письмом", en: "Request by letter"}
    effect:
      kk: Хат істің құжаттарында шығады. Оны басып шығарып, қол қойып, өзіңіз жіберіңіз. Әр органға бөлек хат жазыңыз. Хатты өтініш беруші де көреді.
      ru: Письмо появится в документах дела. Распечатайте его, подпишите и отправьте сами. Каждому органу пишите отдельно. Письмо увидит и заявитель.
      en: The letter appears among the case's documents. Print it, sign it and send it yourself. Write to each body separately. The applicant can read it too.
    done: {kk: "Сұрау хаты істің құжаттарында дайын. Оны басып шығарып, жіберіңіз", ru: "Запрос готов и лежит в документах дела. Распечатайте и отправьте его", en: "The request is among the case's documents. Print it and send it"}
    fields:
      to:
        title: {kk: "Қай органға", ru: "В какой орган", en: "To which body"}
        hint: {kk: "Атауы, керек болса, келесі жолда мекенжайы", ru: "Название и, если нужно, адрес с новой строки", en: "Its name and, if needed, its address on a new line"}
      asked:
        title: {kk: "Қандай мәліметтер керек", ru: "Какие сведения нужны", en: "What information is needed"}
        hint: {kk: "Өтініш берушінің аты-жөні мен нөмірін жүйе өзі жазады", ru: "Имя и номер заявителя система впишет сама", en: "The applicant's name and number are filled in for you"}
  compute-income:
    title: {kk: "Орташа табысты есептеу", ru: "Рассчитать среднедушевой доход", en: "Calculate the income per person"}
    effect:
      kk: Бір адамға шаққандағы табысты жүйе есептейді. Есебін шешім қабылдайтын адам да, өтініш беруші де көреді.
      ru: Доход на человека рассчитает система. Расчёт увидят тот, кто принимает решение, и заявитель.
      en: The system calculates the income per person. The deciding official and the applicant both see the calculation.
    done: {kk: "Орташа табыс есептелді", ru: "Среднедушевой доход рассчитан", en: "The income per person is calculated"}
    fields: &incomes
      incomes:
        title: {kk: "Барлық айдағы табысы, теңге", ru: "Доход за все месяцы, тенге", en: "Total income for all months, tenge"}
      lives_alone:
        title: {kk: "Өтініш берушінің отбасы", ru: "Семья заявителя", en: "The applicant's family"}
        verdict: [lives-alone, has-family]
        hint: {kk: "Кестеде отбасы құрамы болмаған. Отбасы болса, оны алдымен кеңсе енгізеді", ru: "Состава семьи в таблице не было. Если семья есть, сначала её вносит канцелярия", en: "The table did not list the family. If there is one, a clerk must enter it first"}
      months: {title: {kk: "Неше айдың табысы жазылады", ru: "За сколько месяцев указать доход", en: "Number of months"}}
      findings: {title: {kk: "Қандай құжаттар бойынша", ru: "По каким документам", en: "Supporting documents"}}
  file-report:
    title: {kk: "Қорытынды беру", ru: "Дать заключение", en: "File the report"}
    effect:
      kk: Қорытындыны шешім қабылдайтын адам да, өтініш беруші де оқиды.
      ru: Заключение прочтут тот, кто принимает решение, и заявитель.
      en: The deciding official and the applicant both read it.
    done: {kk: "Қорытынды тапсырылды", ru: "Заключение подано", en: "The report is filed"}
    fields: &report
      step: {title: {kk: "Не туралы", ru: "О чём", en: "Subject of the report"}}
      outcome: {title: {kk: "Нәтижесі", ru: "Результат", en: "Result"}, verdict: true}
      members: {title: {kk: "Қатысқандар", ru: "Кто участвовал", en: "Who took part"}}
      findings: {title: {kk: "Не анықталды", ru: "Что установлено", en: "Findings"}}
  correct-report:
    routine: true
    title: {kk: "Қорытындыны түзету", ru: "Исправить заключение", en: "Correct the report"}
    effect: &corrected
      kk: Жаңа нұсқа бұрынғысының орнына тұрады. Өтініш берушіге себебімен бірге хабарланады.
      ru: Новая редакция заменит прежнюю. Заявителю сообщат об этом и назовут причину.
      en: The new version replaces the earlier one. The applicant is notified, with the reason.
    done: {kk: "Қорытынды түзетілді", ru: "Заключение исправлено", en: "The report is corrected"}
    fields: *report
  correct-income:
    routine: true
    title: {kk: "Табыс есебін түзету", ru: "Исправить расчёт дохода", en: "Correct the income"}
    effect: *corrected
    done: {kk: "Табыс есебі түзетілді", ru: "Расчёт дохода исправлен", en: "The income is corrected"}
    fields: *incomes

problems:
  incomes-missing:
    title: {kk: Табыс толық көрсетілмеген, ru: Доходы указаны не полностью, en: Somebody's income is missing}
    detail: {kk: "Отбасында: {members} адам.", ru: "Человек в семье: {members}.", en: "Members of the household: {members}."}
    fix:
      kk: Отбасының әр мүшесінің табысын жазыңыз; табысы жоқ болса – 0.
      ru: Укажите доход каждого члена семьи; если его нет – 0.
      en: Enter the income of each member, or 0 for a member without income.
  household-not-entered:
    title: {kk: Отбасы құрамы енгізілмеген, ru: Состав семьи не внесён, en: The family has not been entered}
    fix:
      kk: Кеңседен отбасын енгізуді сұраңыз немесе өтініш берушінің жалғыз тұратынын растаңыз.
      ru: Попросите канцелярию внести семью или подтвердите, что заявитель живёт один.
      en: Ask a clerk to enter the family, or confirm that the applicant lives alone.
  nothing-reported:
    title: {kk: Қорытынды әлі берілмеген, ru: Заключение ещё не дано, en: No report was filed yet}
    fix: {kk: Алдымен қорытынды беріңіз., ru: Сначала дайте заключение., en: File it first.}
  decided-on-it:
    title: {kk: Өтініш бойынша шешім қабылданып қойған, ru: По заявлению уже принято решение, en: The application was decided already}
    fix:
      kk: Қорытынды енді өзгермейді. Қате туралы шешім қабылдаған адамға хабарлаңыз.
      ru: Заключение больше не меняется. Сообщите об ошибке тому, кто принял решение.
      en: The report can no longer be changed. Tell the deciding official about the mistake.
  outcome-set-the-way:
    title: {kk: Істің келесі қадамдары осы нәтижеге байланысты, ru: От этого результата зависят следующие шаги дела, en: The next steps of the case depend on this result}
    fix:
      kk: Нәтижені өзгертпей, дұрысын мәтінде жазыңыз. Оны шешім қабылдайтын адам оқиды.
      ru: Оставьте результат прежним и напишите в тексте, как верно. Это прочтёт тот, кто принимает решение.
      en: Keep the result, and describe the correction in the text. The deciding official reads it.
  inquiry-closed:
    title: {kk: Бұл іс бойынша енді сұрау салынбайды, ru: По этому делу запрос уже не направить, en: No request can be written in this case any more}
    fix:
      kk: Құжаттар толық деп белгіленген немесе шешім қабылданған. Хат бәрібір керек болса, оны жалпы хат алмасу арқылы жіберіңіз.
      ru: Документы отмечены как полные или решение уже принято. Если письмо всё же нужно, направьте его через общую переписку.
      en: The documents were recorded as complete, or the application is decided. If a letter is still needed, use the office's general correspondence.
  too-many-inquiry-letters:
    title: {kk: Бұл істе сұрау хаттары тым көп, ru: В этом деле слишком много запросов, en: This case has too many requests}
    detail: {kk: "Ең көбі: {most}.", ru: "Наибольшее число: {most}.", en: "The limit is {most}."}
    fix: {kk: Келесі хатты жалпы хат алмасу арқылы жіберіңіз., ru: Следующее письмо направьте через общую переписку., en: Send the next letter through the office's general correspondence.}
