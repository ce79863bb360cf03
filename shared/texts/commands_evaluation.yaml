# Texts of the commands in the evaluation of state bodies.
commands:
  open-evaluations:
    title: {kk: "Жылды ашу", ru: "Открыть год", en: "Open a year"}
    effect:
      kk: Органдар мен ұйымдар осы жыл бойынша мәлімет бере алады. Бұрын ашылғандары өзгермейді.
      ru: Органы и организации смогут вносить сведения за этот год. Открытое раньше не изменится.
      en: Bodies and organisations can then report for this year. Evaluations that are already open do not change.
    fields:
      period: {title: {kk: "Жыл", ru: "Год", en: "Year"}}
      bodies: {title: {kk: "Кім бағаланады", ru: "Кого оценивают", en: "Who is evaluated"}}
      parts: {title: {kk: "Парақтың бөлімдері", ru: "Части листа", en: "Parts of the sheet"}}
  register-body:
    title: {kk: "Орган қосу", ru: "Добавить орган", en: "Add a body"}
    effect:
      kk: Органды бағалауға болады, ал оператор оның қызметкерлеріне рөл бере алады.
      ru: Орган можно будет оценивать, а оператор сможет дать роли его сотрудникам.
      en: The body can be evaluated, and the operator can give its people their roles.
    fields: &names
      bin:
        title: {kk: "БСН", ru: "БИН", en: "BIN"}
        hint: {kk: "12 цифр", ru: "12 цифр", en: "12 digits"}
        format: digits
      kind: {title: {kk: "Органның түрі", ru: "Вид органа", en: "What kind of body"}}
      name:
        title: {kk: "Ресми атауы", ru: "Официальное наименование", en: "Official name"}
        hint: {kk: "Бағалау парағында осылай тұрады", ru: "Так оно стоит в оценочном листе", en: "As it appears on the evaluation sheet"}
      kk: {title: {kk: "Қазақша", ru: "На казахском", en: "In Kazakh"}}
      ru: {title: {kk: "Орысша", ru: "На русском", en: "In Russian"}}
      en: {title: {kk: "Ағылшынша", ru: "На английском", en: "In English"}}
  rename-body:
    title: {kk: "Атауын түзету", ru: "Исправить название", en: "Correct the name"}
    effect:
      kk: Жаңа парақтарда орган осылай аталады. Бекітілгендері өзгермейді.
      ru: В новых листах орган будет назван так. Утверждённые не изменятся.
      en: New sheets use this name. Approved sheets do not change.
    fields: *names
  import-table:
    title: {kk: "Кесте жүктеу", ru: "Загрузить таблицу", en: "Import a table"}
    effect:
      kk: Алдымен кесте түгел тексеріледі. Қатесі болса, одан ештеңе алынбайды.
      ru: Сначала проверяется вся таблица. Если в ней есть ошибки, ничего не загружается.
      en: The whole table is checked first. If anything in it is wrong, nothing is imported.
    fields:
      file:
        title: {kk: "Кесте", ru: "Таблица", en: "Table"}
        hint: {kk: "XLSX не CSV, 60 МБ-қа дейін", ru: "XLSX или CSV, до 60 МБ", en: "XLSX or CSV, up to 60 MB"}
  enter-organisation:
    title: {kk: "Ұйым енгізу", ru: "Внести организацию", en: "Enter an organisation"}
    effect:
      kk: Білетініңізді толтырыңыз, қалғанын кейін қосуға болады.
      ru: Заполните то, что известно, остальное можно добавить позже.
      en: Fill in what you know. The rest can follow later.
    fields: &facts
      bin:
        title: {kk: "Ұйымның БСН-і", ru: "БИН организации", en: "BIN of the organisation"}
        hint: {kk: "12 цифр", ru: "12 цифр", en: "12 digits"}
        format: digits
      name: {title: {kk: "Ұйымның ресми атауы", ru: "Официальное наименование организации", en: "Official name of the organisation"}}
      region: {title: {kk: "Өңірдің коды", ru: "Код региона", en: "Code of the region"}}
      date: {title: {kk: "Мәлімет қай күнгі", ru: "На какую дату сведения", en: "Date of the facts"}}
      source: {title: {kk: "Мәлімет қайдан алынды", ru: "Откуда сведения", en: "Source of the facts"}}
      kind: {title: {kk: "Дереккөз", ru: "Источник", en: "Source"}}
      reference:
        title: {kk: "Нөмірі мен күні", ru: "Номер и дата", en: "Its number and date"}
        hint: {kk: "Мысалы: № 5, 31.12.2022", ru: "Например: № 5 от 31.12.2022", en: "Such as: No. 5 of 31 December 2022"}
      cells:
        title: {kk: "Мәліметтер", ru: "Сведения", en: "Facts"}
        hint: {kk: "Бос қалған жер ештеңені өзгертпейді", ru: "Пустое поле ничего не меняет", en: "Empty fields change nothing"}
  report-facts:
    title: {kk: "Мәлімет беру", ru: "Внести сведения", en: "Report facts"}
    effect:
      kk: Осы дереккөздегі бұрынғы мәліметіңіздің орнына жаңасы тұрады.
      ru: Новые сведения заменят ваши прежние из того же источника.
      en: They replace what you reported earlier from the same source.
    fields: *facts
  settle-fact:
    title: {kk: "Қайсысы дұрыс екенін шешу", ru: "Решить, что верно", en: "Choose the correct fact"}
    effect:
      kk: Тек таңдалғаны есептеледі, кейін не мәлім етілсе де. Қалғандары сақталады.
      ru: Считаться будет только выбранное, что бы ни сообщили потом. Остальное сохранится.
      en: Only the chosen fact counts, whatever is reported later. The others are kept.
    fields:
      about: {title: {kk: "Не туралы", ru: "О чём", en: "What it is about"}}
      fact: {title: {kk: "Дұрысы", ru: "Верно", en: "What is right"}}
      reason: &reason
        title: {kk: "Себебі", ru: "Причина", en: "Reason"}
        hint: {kk: "Адамдардың аты-жөнін жазбаңыз: бекітілген соң мұны жұрттың бәрі оқи алады", ru: "Не называйте людей: после утверждения это сможет прочесть каждый", en: "Do not name any person: everybody can read this after approval"}
  leave-out:
    title: {kk: "Есептен шығару", ru: "Исключить из подсчёта", en: "Exclude the organisation"}
    effect:
      kk: Ұйым балдарға әсер етпейді. Орган оны басқармаса ғана шығарыңыз.
      ru: Организация не будет влиять на баллы. Исключайте, только если орган ею не управляет.
      en: The organisation is no longer counted. Exclude it only if the body does not manage it.
    fields: {reason: *reason}
  count-again:
    title: {kk: "Есепке қайтару", ru: "Вернуть в подсчёт", en: "Include the organisation again"}
    effect:
      kk: Ұйымның мәліметтері балдарға қайта әсер етеді.
      ru: Сведения организации снова будут влиять на баллы.
      en: The facts reported for the organisation count again.
    fields: {reason: *reason}
  close-reporting:
    title: {kk: "Мәлімет жинауды жабу", ru: "Закрыть сбор сведений", en: "Close the reporting"}
    effect:
      kk: Бұдан кейін ешкім мәлімет бере алмайды. Бағалауды себебін көрсетіп қайта ашуға болады.
      ru: После этого никто не сможет вносить сведения. Оценку можно открыть снова, указав причину.
      en: Nobody can report after this. The evaluation can be reopened with a reason.
  compute-points:
    title: {kk: "Балдарды есептеу", ru: "Рассчитать баллы", en: "Compute the points"}
    effect:
      kk: Балдар берілген мәліметтерден шығады, оларды ешкім қолмен қоймайды.
      ru: Баллы следуют из внесённых сведений, вручную их никто не ставит.
      en: The points are calculated from the facts, not entered by hand.
  send-sheet:
    title: {kk: "Парақты органға жіберу", ru: "Направить лист органу", en: "Send the sheet to the body"}
    effect:
      kk: Орган балдарды көреді және мерзім аяқталғанша қарсылық білдіре алады.
      ru: Орган увидит баллы и сможет возразить, пока не истёк срок.
      en: The body sees the points and can object until the deadline.
  agree-to-sheet:
    title: {kk: "Келісу", ru: "Согласиться", en: "Agree"}
    effect:
      kk: Сіздің қарсылығыңыз жоқ. Балдарды мерзім аяқталғанша бекітуге болады.
      ru: Возражений у вас нет. Баллы можно утвердить, не дожидаясь конца срока.
      en: You confirm that you have no objections. The points can then be approved before the deadline.
  object-to-sheet:
    title: {kk: "Қарсылық білдіру", ru: "Возразить", en: "Object"}
    effect:
      kk: Уәкілетті орган жауап бергенше балдар бекітілмейді.
      ru: Баллы не утвердят, пока уполномоченный орган не ответит.
      en: The points aren't approved before the authority has answered.
    fields:
      ground: &ground {title: {kk: "Негізі", ru: "Основание", en: "Ground"}}
      words:
        title: {kk: "Не дұрыс емес", ru: "Что неверно", en: "What is wrong"}
        hint: {kk: "Адамдардың аты-жөнін жазбаңыз", ru: "Не называйте людей", en: "Do not name any person"}
      row: {title: {kk: "Парақтың қай жолы", ru: "Какая строка листа", en: "Which row of the sheet"}}
      organisation:
        title: {kk: "Ұйымның БСН-і", ru: "БИН организации", en: "BIN of the organisation"}
        hint: {kk: "Қарсылық бір ұйым туралы болса", ru: "Если возражение об одной организации", en: "If it is about one organisation"}
        format: digits
  answer-objection:
    title: {kk: "Жауап беру", ru: "Ответить", en: "Answer"}
    effect:
      kk: Жауап өзгермейді. Қарсылық қабылданса, бекітер алдында мәліметті түзету керек.
      ru: Ответ не изменить. Если возражение принято, до утверждения нужно исправить сведения.
      en: The answer is final. If you uphold the objection, the facts must be corrected before approval.
    fields:
      objection: {title: {kk: "Орган не дейді", ru: "Что пишет орган", en: "What the body says"}}
      ground: *ground
      row: {title: {kk: "Парақтың жолы", ru: "Строка листа", en: "Row of the sheet"}}
      organisation: {title: {kk: "Ұйымның БСН-і", ru: "БИН организации", en: "BIN of the organisation"}}
      upheld: {title: {kk: "Шешіміңіз", ru: "Ваше решение", en: "Your decision"}}
      words:
        title: {kk: "Түсіндірме", ru: "Объяснение", en: "Why"}
        hint: {kk: "Адамдардың аты-жөнін жазбаңыз", ru: "Не называйте людей", en: "Do not name any person"}
  approve-sheet:
    title: {kk: "Бекіту", ru: "Утвердить", en: "Approve"}
    effect:
      kk: Балдарға және олар негізделген мәліметтерге қол қоясыз. Нәтижені жұрттың бәрі оқи алады.
      ru: Вы подписываете баллы и сведения, из которых они следуют. Итог сможет прочесть каждый.
      en: You sign the points and the facts that they follow from. Everybody can read the result.
    fields:
      points: {title: {kk: "Балл", ru: "Баллы", en: "Points"}}
      organisations: {title: {kk: "Ұйымдар", ru: "Организаций", en: "Organisations"}}
  take-up-again:
    title: {kk: "Қайта ашу", ru: "Открыть снова", en: "Reopen the evaluation"}
    effect:
      kk: Мәлімет қайта қабылданады, балдар жаңадан есептеледі. Бекітілген нұсқа сақталады.
      ru: Сведения снова принимаются, баллы рассчитываются заново. Утверждённая версия сохранится.
      en: Facts can be reported again, and the points are recalculated. An approved version is kept.
    fields: {reason: *reason}
  give-up-file:
    title: {kk: "Аяқталмаған файлдан бас тарту", ru: "Отказаться от незаконченного файла", en: "Abandon an unfinished import"}
    effect:
      kk: Файлдан алынған мәліметтер қалады. Файлды қайта жібере алсаңыз, бас тартпаңыз.
      ru: Уже взятое из файла останется. Если файл ещё есть, лучше отправьте его снова.
      en: The rows already imported are kept. If you still have the file, send it again instead.
    fields: {reason: *reason}
fields:
  evaluated: {title: {kk: "Орган", ru: "Орган", en: "Body"}}
  evaluation: {title: {kk: "Бағалау", ru: "Оценка", en: "Evaluation"}}
  managed: {title: {kk: "Ұйым", ru: "Организация", en: "Organisation"}}
values:
  upheld: {kk: "Қарсылықты қабылдау", ru: "Принять возражение", en: "Uphold the objection"}
  not-upheld: {kk: "Қарсылықты қабылдамау", ru: "Отклонить возражение", en: "Reject the objection"}
  sector-body: {kk: "Саланың уәкілетті органы", ru: "Уполномоченный орган отрасли", en: "Sector's authorised body"}
  local-executive-body: {kk: "Жергілікті атқарушы орган", ru: "Местный исполнительный орган", en: "Local executive body"}
  akim-apparatus: {kk: "Әкім аппараты", ru: "Аппарат акима", en: "Akim's apparatus"}
  document: {kk: "Құжат", ru: "Документ", en: "Document"}
  register: {kk: "Тізілім", ru: "Реестр", en: "Register"}
  audit: {kk: "Тексеру", ru: "Проверка", en: "Audit"}
