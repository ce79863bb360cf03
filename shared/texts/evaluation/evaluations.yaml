commands:
  open-evaluations:
    title: {kk: "Жылды ашу", ru: "Открыть год", en: "Open a year"}
    effect:
      kk: Органдар мен ұйымдар осы жыл бойынша мәлімет бере алады. Бұрын ашылғандары өзгермейді.
      ru: Органы и организации смогут вносить сведения за этот год. Открытое раньше не изменится.
      en: Bodies and organisations can then report for this year. Evaluations that are already open do not change.
    done: {kk: "Жыл ашылды", ru: "Год открыт", en: "The year is opened"}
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
    done: {kk: "Орган қосылды", ru: "Орган добавлен", en: "The body is added"}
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
      en:
        title: {kk: "Ағылшынша", ru: "На английском", en: "In English"}
        hint: {kk: "Бос қалса, орысша атауы тұрады", ru: "Если не заполнить, будет русское название", en: "If it is empty, the Russian name is used"}
  rename-body:
    button: save
    title: {kk: "Атауын түзету", ru: "Исправить название", en: "Correct the name"}
    effect:
      kk: Жаңа парақтарда орган осылай аталады. Бекітілгендері өзгермейді.
      ru: В новых листах орган будет назван так. Утверждённые не изменятся.
      en: New sheets use this name. Approved sheets do not change.
    done: {kk: "Атауы түзетілді", ru: "Название исправлено", en: "The name is corrected"}
    fields: *names
  enter-organisation:
    button: save
    title: {kk: "Ұйым енгізу", ru: "Внести организацию", en: "Enter an organisation"}
    effect:
      kk: Білетініңізді толтырыңыз, қалғанын кейін қосуға болады.
      ru: Заполните то, что известно, остальное можно добавить позже.
      en: Fill in what you know. The rest can follow later.
    done: {kk: "Ұйым енгізілді", ru: "Организация внесена", en: "The organisation is entered"}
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
    button: save
    title: {kk: "Мәлімет беру", ru: "Внести сведения", en: "Report facts"}
    effect:
      kk: Осы дереккөздегі бұрынғы мәліметіңіздің орнына жаңасы тұрады.
      ru: Новые сведения заменят ваши прежние из того же источника.
      en: They replace what you reported earlier from the same source.
    done: {kk: "Мәліметтер сақталды", ru: "Сведения сохранены", en: "The facts are saved"}
    fields: *facts
  settle-fact:
    title: {kk: "Қайсысы дұрыс екенін шешу", ru: "Решить, что верно", en: "Choose the correct fact"}
    effect:
      kk: Тек таңдалғаны есептеледі, кейін не мәлім етілсе де. Қалғандары сақталады.
      ru: Считаться будет только выбранное, что бы ни сообщили потом. Остальное сохранится.
      en: Only the chosen fact counts, whatever is reported later. The others are kept.
    done: {kk: "Таңдауыңыз жазылды", ru: "Ваш выбор записан", en: "Your choice is recorded"}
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
    done: {kk: "Ұйым есептен шығарылды", ru: "Организация исключена из подсчёта", en: "The organisation is excluded"}
    fields: {reason: *reason}
  count-again:
    title: {kk: "Есепке қайтару", ru: "Вернуть в подсчёт", en: "Include the organisation again"}
    effect:
      kk: Ұйымның мәліметтері балдарға қайта әсер етеді.
      ru: Сведения организации снова будут влиять на баллы.
      en: The facts reported for the organisation count again.
    done: {kk: "Ұйым есепке қайтарылды", ru: "Организация возвращена в подсчёт", en: "The organisation is included again"}
    fields: {reason: *reason}
  close-reporting:
    title: {kk: "Мәлімет жинауды жабу", ru: "Закрыть сбор сведений", en: "Close the reporting"}
    effect:
      kk: Бұдан кейін ешкім мәлімет бере алмайды. Бағалауды себебін көрсетіп қайта ашуға болады.
      ru: После этого никто не сможет вносить сведения. Оценку можно открыть снова, указав причину.
      en: Nobody can report after this. The evaluation can be reopened with a reason.
    done: {kk: "Мәлімет жинау жабылды", ru: "Сбор сведений закрыт", en: "The reporting is closed"}
  compute-points:
    title: {kk: "Балдарды есептеу", ru: "Рассчитать баллы", en: "Compute the points"}
    effect:
      kk: Балдар берілген мәліметтерден шығады, оларды ешкім қолмен қоймайды.
      ru: Баллы следуют из внесённых сведений, вручную их никто не ставит.
      en: The points are calculated from the facts, not entered by hand.
    done: {kk: "Балдар есептелді", ru: "Баллы рассчитаны", en: "The points are computed"}
  send-sheet:
    title: {kk: "Парақты органға жіберу", ru: "Направить лист органу", en: "Send the sheet to the body"}
    effect:
      kk: Пошта бапталған болса, органның мекенжайы бар қызметкерлеріне хат кетеді. Әйтпесе парақты қағаз түрінде тапсырыңыз. Қарсылық мерзімі тапсырылған күннен басталады.
      ru: Если почта настроена, сотрудникам органа с адресом уйдёт письмо. Иначе вручите лист на бумаге. Срок возражений идёт со дня вручения.
      en: If mail is set up, the body's users who have an address get an e-mail. Otherwise deliver the sheet on paper. The time to object counts from the delivery.
    done: {kk: "Парақ тапсыруға дайын", ru: "Лист готов к вручению", en: "The sheet is ready for delivery"}
  record-sheet-delivery:
    title: {kk: "Қағаз түрінде тапсырылғанын жазу", ru: "Записать вручение на бумаге", en: "Record delivery on paper"}
    effect:
      kk: Қарсылық мерзімі осы күннен есептеледі.
      ru: Срок возражений пойдёт с этого дня.
      en: The time to object counts from this day.
    done: {kk: "Тапсырылғаны жазылды", ru: "Вручение записано", en: "The delivery is recorded"}
    fields: &delivery
      "on": {title: {kk: "Орган парақты алған күн", ru: "День, когда орган получил лист", en: "The day on which the body got the sheet"}}
  correct-sheet-delivery:
    title: {kk: "Тапсырылған күнді түзету", ru: "Исправить день вручения", en: "Correct the day of delivery"}
    effect:
      kk: Қарсылық мерзімі қайта есептеледі.
      ru: Срок возражений будет пересчитан.
      en: The deadline for objections is calculated again.
    done: {kk: "Тапсырылған күн түзетілді", ru: "День вручения исправлен", en: "The day of delivery is corrected"}
    fields: *delivery
  confirm-sheet-receipt:
    title: {kk: "Алғанымды растау", ru: "Подтвердить получение", en: "Confirm the receipt"}
    effect:
      kk: Қарсылық мерзімі бүгіннен есептеледі. Бұл балдармен келісу емес.
      ru: Срок возражений пойдёт с сегодняшнего дня. Это не согласие с баллами.
      en: The time to object counts from today. You do not agree to the points by this.
    done: {kk: "Алғаныңыз жазылды", ru: "Получение подтверждено", en: "The receipt is confirmed"}
  agree-to-sheet:
    title: {kk: "Келісу", ru: "Согласиться", en: "Agree"}
    effect:
      kk: Сіздің қарсылығыңыз жоқ. Балдарды мерзім аяқталғанша бекітуге болады.
      ru: Возражений у вас нет. Баллы можно утвердить, не дожидаясь конца срока.
      en: You confirm that you have no objections. The points can then be approved before the deadline.
    done: {kk: "Келісіміңіз жазылды", ru: "Ваше согласие записано", en: "Your agreement is recorded"}
  object-to-sheet:
    title: {kk: "Қарсылық білдіру", ru: "Возразить", en: "Object"}
    effect:
      kk: Уәкілетті орган жауап бергенше балдар бекітілмейді.
      ru: Баллы не утвердят, пока уполномоченный орган не ответит.
      en: The points aren't approved before the authority has answered.
    done: {kk: "Қарсылығыңыз жазылды", ru: "Ваше возражение записано", en: "Your objection is recorded"}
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
      scans:
        title: {kk: "Растайтын файлдар", ru: "Подтверждающие файлы", en: "Supporting files"}
        hint: {kk: "Олардағы дербес деректерді жасырыңыз", ru: "Закройте в них персональные данные", en: "Cover any personal data in them"}
  remove-objection-scan:
    title: {kk: "Файлды жою", ru: "Удалить файл", en: "Remove the file"}
    effect:
      kk: Файл біржола жойылады. Қарсылықтың өзі қалады.
      ru: Файл будет удалён безвозвратно. Само возражение останется.
      en: The file is destroyed for good. The objection itself stays.
    done: {kk: "Файл жойылды", ru: "Файл удалён", en: "The file is removed"}
    fields:
      reason:
        title: {kk: "Себебі", ru: "Причина", en: "Reason"}
        hint: {kk: "Адамдардың аты-жөнін жазбаңыз", ru: "Не называйте людей", en: "Do not name any person"}
  answer-objection:
    title: {kk: "Жауап беру", ru: "Ответить", en: "Answer"}
    effect:
      kk: Жауап өзгермейді. Қарсылық қабылданса, бекітер алдында мәліметті түзету керек.
      ru: Ответ не изменить. Если возражение принято, до утверждения нужно исправить сведения.
      en: The answer is final. If you uphold the objection, the facts must be corrected before approval.
    done: {kk: "Жауабыңыз жазылды", ru: "Ваш ответ записан", en: "Your answer is recorded"}
    fields:
      objection: {title: {kk: "Орган не дейді", ru: "Что пишет орган", en: "What the body says"}}
      ground: *ground
      row: {title: {kk: "Парақтың жолы", ru: "Строка листа", en: "Row of the sheet"}}
      organisation: {title: {kk: "Ұйымның БСН-і", ru: "БИН организации", en: "BIN of the organisation"}}
      upheld: {title: {kk: "Шешіміңіз", ru: "Ваше решение", en: "Your decision"}, verdict: [upheld, not-upheld]}
      words:
        title: {kk: "Түсіндірме", ru: "Объяснение", en: "Why"}
        hint: {kk: "Адамдардың аты-жөнін жазбаңыз", ru: "Не называйте людей", en: "Do not name any person"}
  approve-sheet:
    title: {kk: "Бекіту", ru: "Утвердить", en: "Approve"}
    effect:
      kk: Балдарға және олар негізделген мәліметтерге қол қоясыз. Нәтижені жұрттың бәрі оқи алады.
      ru: Вы подписываете баллы и сведения, из которых они следуют. Итог сможет прочесть каждый.
      en: You sign the points and the facts that they follow from. Everybody can read the result.
    done: {kk: "Парақ бекітілді", ru: "Лист утверждён", en: "The sheet is approved"}
    fields:
      points: {title: {kk: "Балл", ru: "Баллы", en: "Points"}}
      organisations: {title: {kk: "Ұйымдар", ru: "Организаций", en: "Organisations"}}
  take-up-again:
    title: {kk: "Қайта ашу", ru: "Открыть снова", en: "Reopen the evaluation"}
    effect:
      kk: Мәлімет қайта қабылданады, балдар жаңадан есептеледі. Бекітілген нұсқа сақталады.
      ru: Сведения снова принимаются, баллы рассчитываются заново. Утверждённая версия сохранится.
      en: Facts can be reported again, and the points are recalculated. An approved version is kept.
    done: {kk: "Бағалау қайта ашылды", ru: "Оценка открыта снова", en: "The evaluation is reopened"}
    fields: {reason: *reason}
  give-up-file:
    title: {kk: "Аяқталмаған файлдан бас тарту", ru: "Отказаться от незаконченного файла", en: "Abandon an unfinished import"}
    effect:
      kk: Файлдан алынған мәліметтер қалады. Файлды қайта жібере алсаңыз, бас тартпаңыз.
      ru: Уже взятое из файла останется. Если файл ещё есть, лучше отправьте его снова.
      en: The rows already imported are kept. If you still have the file, send it again instead.
    done: {kk: "Аяқталмаған жүктеу тоқтатылды", ru: "Незаконченная загрузка отменена", en: "The unfinished import is abandoned"}
    fields: {reason: *reason}

fields:
  evaluated: {title: {kk: "Орган", ru: "Орган", en: "Body"}}
  evaluation: {title: {kk: "Бағалау", ru: "Оценка", en: "Evaluation"}}
  managed: {title: {kk: "Ұйым", ru: "Организация", en: "Organisation"}}

values:
  upheld: {kk: "Қарсылықты қабылдау", ru: "Принять возражение", en: "Uphold the objection"}
  not-upheld: {kk: "Қарсылықты қабылдамау", ru: "Отклонить возражение", en: "Reject the objection"}
  lives-alone: {kk: "Жалғыз тұрады", ru: "Живёт один", en: "The applicant lives alone"}
  has-family: {kk: "Отбасы бар", ru: "Есть семья", en: "There is a family"}
  sector-body: {kk: "Саланың уәкілетті органы", ru: "Уполномоченный орган отрасли", en: "Sector's authorised body"}
  local-executive-body: {kk: "Жергілікті атқарушы орган", ru: "Местный исполнительный орган", en: "Local executive body"}
  akim-apparatus: {kk: "Әкім аппараты", ru: "Аппарат акима", en: "Akim's apparatus"}
  document: {kk: "Құжат", ru: "Документ", en: "Document"}
  register: {kk: "Тізілім", ru: "Реестр", en: "Register"}
  audit: {kk: "Тексеру", ru: "Проверка", en: "Audit"}

problems:
  not-your-organisation:
    title: {kk: "Бұл ұйым сіздің мәліметтеріңізге кірмейді", ru: "Эта организация не относится к вашим", en: "You are not a reporter for this organisation"}
    detail: {kk: "БСН: {organisation}.", ru: "БИН: {organisation}.", en: "BIN: {organisation}."}
    fix: {kk: "Оператордан осы ұйым бойынша рөл сұраңыз.", ru: "Попросите у оператора роль для этой организации.", en: "Ask the operator for the role for this organisation."}
  cant-be-printed:
    title: {kk: "Мәтінде қағазға басылмайтын таңбалар бар", ru: "В тексте есть знаки, которые не печатаются на бумаге", en: "The text has characters that can't be printed in documents"}
    fix: {kk: "Кирилл не латын әріптерімен, цифрлармен және тыныс белгілерімен бір жолға жазыңыз.", ru: "Напишите в одну строку кириллицей или латиницей, цифрами и знаками препинания.", en: "Write it on one line, in Cyrillic or Latin letters, digits and punctuation."}
  unknown-body:
    title: {kk: "Мұндай мемлекеттік орган тіркелмеген", ru: "Такой государственный орган не зарегистрирован", en: "No such state body is registered"}
    fix: {kk: "Алдымен органды тіркеңіз.", ru: "Сначала зарегистрируйте орган.", en: "Register the body first."}
  unknown-evaluation:
    title: {kk: "Мұндай бағалау жоқ", ru: "Такой оценки нет", en: "There is no such evaluation"}
    fix: {kk: "Бағалаулар тізімінен таңдаңыз.", ru: "Выберите оценку из списка.", en: "Choose one from the list of evaluations."}
  unknown-organisation:
    title: {kk: "Бұл ұйым бойынша ештеңе ұсынылмаған", ru: "По этой организации ничего не представлено", en: "Nothing was reported for this organisation"}
    detail: {kk: "БСН: {organisation}.", ru: "БИН: {organisation}.", en: "BIN: {organisation}."}
    fix: {kk: "БСН-ді тексеріңіз немесе мәліметтерді ұсыныңыз.", ru: "Проверьте БИН или представьте сведения.", en: "Check the BIN, or report its facts."}
  unknown-row:
    title: {kk: "Парақтың бұл бөлімінде мұндай жол жоқ", ru: "В этой части листа нет такой строки", en: "This part of the sheet has no such row"}
    detail: {kk: "Жолдар: {rows}.", ru: "Строки: {rows}.", en: "Rows: {rows}."}
    fix: {kk: "Осы жолдардың бірін көрсетіңіз.", ru: "Укажите одну из этих строк.", en: "Name one of these rows."}
  cant-be-counted:
    title: {kk: "Кейбір ұйымдардың мәліметтері есептелмейді", ru: "Сведения некоторых организаций не поддаются подсчёту", en: "The facts reported for some organisations can't be counted"}
    detail: {kk: "БСН: {organisations}.", ru: "БИН: {organisations}.", en: "BIN: {organisations}."}
    fix: {kk: "Операторға хабарлаңыз: ол кідіртілген оқиғаларды қарайды.", ru: "Сообщите оператору: он разберёт задержанные события.", en: "Ask the operator to check the events that failed to process."}
  view-behind:
    title: {kk: "Жаңа мәліметтер әлі есептелмеген", ru: "Новые сведения ещё не подсчитаны", en: "The newest facts aren't counted yet"}
    detail: {kk: "Ұйымдар саны: {organisations}.", ru: "Организаций: {organisations}.", en: "Organisations: {organisations}."}
    fix: {kk: "Бір сәттен кейін қайталаңыз.", ru: "Повторите через мгновение.", en: "Try again in a moment."}
  other-kind-of-organisation:
    title: {kk: "Ұйым парақтың бұл бөліміне жатпайды", ru: "Организация не относится к этой части листа", en: "The organisation belongs to another part of the sheet"}
    detail: {kk: "БСН {organisation}; бұл бөлім: {kind:organisations}.", ru: "БИН {organisation}; эта часть: {kind:organisations}.", en: "BIN {organisation}; this part is about: {kind:organisations}."}
    fix: {kk: "Ұйым түрін немесе бағалауды түзетіңіз.", ru: "Исправьте вид организации или выберите другую оценку.", en: "Correct the kind, or report it in the other evaluation."}
  said-twice:
    title: {kk: "Бір дереккөз бойынша екі түрлі мәлімет берілген", ru: "По одному источнику сказано двояко", en: "One source gives two different values"}
    detail: {kk: "БСН {organisation}: {fact:facts}.", ru: "БИН {organisation}: {fact:facts}.", en: "BIN {organisation}: {fact:facts}."}
    fix: {kk: "Біреуін қалдырыңыз немесе дереккөзін нақтылаңыз.", ru: "Оставьте одно или уточните источник.", en: "Keep one of them, or give each its own source."}
  misplaced-fact:
    title: {kk: "Мәлімет бұл кезеңде болуы мүмкін емес", ru: "Таких сведений в этом периоде быть не может", en: "The fact does not belong to this period"}
    detail: {kk: "БСН {organisation}: {fact:facts}; есепті кезең: {period}.", ru: "БИН {organisation}: {fact:facts}; отчётный период: {period}.", en: "BIN {organisation}: {fact:facts}; the reporting period is {period}."}
    fix: {kk: "Жылды не күндерді түзетіңіз: тексерулер мен мерзімдер осы кезеңде болады, ешбір күн мәліметтің өз күнінен кейін болмайды. Кезеңде болмаған ұйым бағаланбайды: оны алып тастаңыз.", ru: "Исправьте год или дни: проверки и сроки лежат в этом периоде, и ни один день не позже даты самих сведений. Организация, которой в этом периоде не было, не оценивается: исключите её.", en: "Correct the year or the dates. Audits and deadlines must be within the period, and no date may be later than the fact's own date. Exclude an organisation that did not exist in the period."}
  scope-not-in-edition:
    title: {kk: "Бұл бағалауда әр ұйым толық есепке алынады", ru: "В этой оценке каждая организация учитывается полностью", en: "In this evaluation every organisation counts in full"}
    detail: {kk: "БСН {organisation}. Бағалау шкаланың бұрынғы редакциясы бойынша ашылған.", ru: "БИН {organisation}. Оценка открыта по прежней редакции шкалы.", en: "BIN {organisation}. The evaluation was opened under the earlier edition of the scale."}
    fix: {kk: "Жабылған, сатылған немесе мемлекет бақыламайтын ұйымды енгізбеңіз. Енгізіліп қойса, оны бағалаушы уәкілетті орган есептен шығарады.", ru: "Не вносите закрытую, проданную или не контролируемую государством организацию. Если она уже внесена, её исключает уполномоченный орган по оценке.", en: "Do not report an organisation that was closed or sold, or that the state does not control. If it is already entered, the evaluating authority excludes it."}
  assumed-by-others:
    title: {kk: "Мәліметті тек бағалаушы уәкілетті орган болжай алады", ru: "Принять сведения предположительно может только уполномоченный орган по оценке", en: "Only the evaluating authority may assume a fact"}
    detail: {kk: "БСН {organisation}: {fact:facts}.", ru: "БИН {organisation}: {fact:facts}.", en: "BIN {organisation}: {fact:facts}."}
    fix: {kk: "Дереккөзін көрсетіңіз.", ru: "Укажите источник.", en: "Name the source."}
  left-out-counts-nowhere:
    title: {kk: "Ұйым есептен шығарылған", ru: "Организация исключена из подсчёта", en: "The organisation is excluded from the count"}
    detail: {kk: "БСН: {organisation}.", ru: "БИН: {organisation}.", en: "BIN: {organisation}."}
    fix: {kk: "Оны бағалаушы уәкілетті орган себебін көрсетіп қайта қоса алады.", ru: "Уполномоченный орган по оценке может снова учесть её, указав причину.", en: "The evaluating authority can include it again, with a reason."}
  import-under-way:
    title: {kk: "Бұл файл қазір жүктеліп жатыр", ru: "Этот файл сейчас загружается", en: "This file is being imported just now"}
    detail: {kk: "Бақылау сомасы: {file}.", ru: "Контрольная сумма: {file}.", en: "Checksum: {file}."}
    fix: {kk: "Аяқталуын күтіңіз: барысы жүктеулер тізімінде; қайта жіберсеңіз, нәтижесін аласыз.", ru: "Дождитесь окончания: ход виден в списке загрузок; отправив файл снова, вы узнаете итог.", en: "Wait until it finishes. The list of imports shows its progress. If you send the file again afterwards, you get the result of this import."}
  wrong-file:
    title: {kk: "Файлда қате жолдар бар, одан ештеңе алынбады", ru: "В файле есть ошибки, из него ничего не взято", en: "The file has mistakes, so nothing was imported"}
    detail: {kk: "Қателер саны: {problems}.", ru: "Ошибок: {problems}.", en: "Mistakes: {problems}."}
    fix: {kk: "Көрсетілген ұяшықтарды түзетіп, файлды қайта жіберіңіз.", ru: "Исправьте указанные ячейки и отправьте файл снова.", en: "Correct the cells listed, then send the file again."}
  wrong-cells:
    title: {kk: "Кейбір мәліметтер түсініксіз жазылған", ru: "Часть сведений записана непонятно", en: "Some facts can't be read"}
    fix: {kk: "Көрсетілген жерлерді түзетіңіз, басқасы орнында.", ru: "Исправьте отмеченные места, остальное сохранено в форме.", en: "Correct the marked fields. The rest of your input is kept."}
  no-edition-then:
    title: {kk: "Бұл кезеңге қолданылатын бағалау ережесі жоқ", ru: "Для этого периода нет действовавших правил оценки", en: "No evaluation rules were in force then"}
    detail: {kk: "Кезең: {period}.", ru: "Период: {period}.", en: "Period: {period}."}
    fix: {kk: "Басқа кезеңді таңдаңыз.", ru: "Выберите другой период.", en: "Choose another period."}
  period-not-over:
    title: {kk: "Есепті кезең әлі аяқталған жоқ", ru: "Отчётный период ещё не закончился", en: "The reporting period isn't over"}
    detail: {kk: "Кезең: {period}.", ru: "Период: {period}.", en: "Period: {period}."}
    fix: {kk: "Бағалауды кезең аяқталғаннан кейін ашыңыз.", ru: "Откройте оценку после окончания периода.", en: "Open the evaluation once the year has passed."}
  unknown-part:
    title: {kk: "Бағалау парағында мұндай бөлім жоқ", ru: "В оценочном листе нет такой части", en: "The sheet has no such part"}
    detail: {kk: "Бөлімдері: {parts}.", ru: "Части: {parts}.", en: "Its parts: {parts}."}
    fix: {kk: "Солардың бірін көрсетіңіз.", ru: "Укажите одну из них.", en: "Name one of them."}
  reporting-closed:
    title: {kk: "Бағалау енді мәлімет қабылдамайды", ru: "Оценка больше не принимает сведения", en: "The evaluation does not accept facts now"}
    detail: {kk: "Кезеңі: {stage:stages}.", ru: "Этап: {stage:stages}.", en: "Its stage: {stage:stages}."}
    fix: {kk: "Бағалаушы уәкілетті орган бағалауды себебін көрсетіп қайта аша алады.", ru: "Уполномоченный орган по оценке может открыть её снова, указав причину.", en: "The evaluating authority can reopen it, with a reason."}
  still-open:
    title: {kk: "Мәліметтер әлі қабылданып жатыр", ru: "Сведения ещё принимаются", en: "Facts are still being reported"}
    fix: {kk: "Алдымен мәлімет жинауды жабыңыз.", ru: "Сначала закройте сбор сведений.", en: "Close the reporting first."}
  other-import-under-way:
    title: {kk: "Басқа файл толық қабылданған жоқ", ru: "Другой файл принят не до конца", en: "The import of another file is unfinished"}
    detail: {kk: "Бақылау сомасы: {file}.", ru: "Контрольная сумма: {file}.", en: "Checksum: {file}."}
    fix: {kk: "Сол файлды қайта жіберіңіз немесе себебін көрсетіп бас тартыңыз.", ru: "Отправьте этот файл снова или откажитесь от него, указав причину.", en: "Send that file again, or abandon its import with a reason."}
  facts-missing:
    title: {kk: "Деректер жеткіліксіз", ru: "Недостаточно данных", en: "There isn't enough data"}
    detail: {kk: "Жолдар: {rows}; жетіспейтін мәліметтер саны: {facts}.", ru: "Строки: {rows}; не хватает сведений: {facts}.", en: "Rows: {rows}; facts that are missing or contradictory: {facts}."}
    fix: {kk: "Парақта не және кімнен күтілетіні көрсетілген; қайта ашып толықтырыңыз.", ru: "В листе указано, чего и от кого не хватает; откройте оценку снова и дополните.", en: "The sheet shows what is missing, and from whom. Reopen the evaluation and complete the facts."}
  not-computed:
    title: {kk: "Балдар әлі есептелмеген", ru: "Баллы ещё не рассчитаны", en: "There are no figures yet"}
    fix: {kk: "Алдымен мәлімет жинауды жауып, балдарды есептеңіз.", ru: "Сначала закройте сбор сведений и рассчитайте баллы.", en: "Close the reporting and compute them first."}
  not-sent:
    title: {kk: "Парақ органға жіберілмеген", ru: "Лист органу не направлен", en: "The body hasn't been sent its sheet"}
    fix: {kk: "Алдымен парақты жіберіңіз.", ru: "Сначала направьте лист.", en: "Send it first."}
  sent-already:
    title: {kk: "Парақ қарсылық білдіруге ашылып қойған", ru: "Лист уже открыт для возражений", en: "The sheet is already open for objections"}
    fix: {kk: "Өзгерту үшін бағалауды себебін көрсетіп қайта ашыңыз.", ru: "Чтобы изменить его, откройте оценку снова, указав причину.", en: "To change it, reopen the evaluation with a reason."}
  sheet-not-delivered:
    title: {kk: "Парақ органға тапсырылмаған", ru: "Лист не вручён органу", en: "The sheet isn't delivered"}
    fix: {kk: "Парақты қағаз түрінде тапсырып, күнін жазыңыз.", ru: "Вручите лист на бумаге и запишите день.", en: "Deliver it on paper and record the day."}
  sheet-already-delivered:
    title: {kk: "Орган парақты поштамен немесе порталда алып қойған", ru: "Орган уже получил лист по почте или на портале", en: "The body already got its sheet by e-mail or on the portal"}
    detail: {kk: "Күні: {day}", ru: "День: {day}", en: "Day: {day}"}
    fix: {kk: "Ештеңе жазудың қажеті жоқ.", ru: "Ничего записывать не нужно.", en: "Nothing needs to be recorded."}
  delivery-day-impossible:
    title: {kk: "Бұл күні парақты тапсыру мүмкін емес", ru: "В этот день лист не могли вручить", en: "The sheet can't have been delivered on that day"}
    detail: {kk: "Мүмкін күндер: {first} – {last}", ru: "Возможные дни: {first} – {last}", en: "Possible days: {first} – {last}"}
    fix: {kk: "Парақ жіберілген күннен бүгінге дейінгі күнді көрсетіңіз.", ru: "Укажите день от направления листа до сегодняшнего.", en: "Give a day from the sending until today."}
  objections-over:
    title: {kk: "Қарсылық білдіру мерзімі аяқталды немесе орган келіскен", ru: "Срок возражений истёк или орган согласился", en: "The deadline for objections has passed"}
    detail: {kk: "Мерзім: {due}.", ru: "Срок: {due}.", en: "They were due by {due}."}
    fix: {kk: "Бағалаушы уәкілетті органға жүгініңіз.", ru: "Обратитесь к уполномоченному органу по оценке.", en: "Contact the evaluating authority."}
  ground-not-listed:
    title: {kk: "Қарсылықтың мұндай негізі жоқ", ru: "Такого основания для возражения нет", en: "There is no such ground for an objection"}
    detail: {kk: "Негіздер: {grounds}.", ru: "Основания: {grounds}.", en: "Grounds: {grounds}."}
    fix: {kk: "Солардың бірін көрсетіңіз.", ru: "Укажите одно из них.", en: "Name one of these."}
  no-such-objection:
    title: {kk: "Мұндай қарсылық жоқ", ru: "Такого возражения нет", en: "There is no such objection"}
    fix: {kk: "Нөмірін тексеріңіз.", ru: "Проверьте номер.", en: "Check its number."}
  answered-already:
    title: {kk: "Қарсылыққа жауап берілген", ru: "На возражение уже дан ответ", en: "The objection was answered already"}
    fix: {kk: "Жауап өзгермейді; қажет болса бағалауды қайта ашыңыз.", ru: "Ответ не меняется; при необходимости откройте оценку снова.", en: "The answer is final. Reopen the evaluation if necessary."}
  objections-unanswered:
    title: {kk: "Қарсылықтарға жауап берілмеген", ru: "На возражения не дан ответ", en: "Objections are unanswered"}
    detail: {kk: "Нөмірлері: {numbers}.", ru: "Номера: {numbers}.", en: "Their numbers: {numbers}."}
    fix: {kk: "Алдымен жауап беріңіз.", ru: "Сначала ответьте на них.", en: "Answer them first."}
  objection-upheld:
    title: {kk: "Қабылданған қарсылық ескерілмеген", ru: "Принятое возражение не учтено", en: "An objection was upheld and the fact is not corrected yet"}
    detail: {kk: "Нөмірлері: {numbers}.", ru: "Номера: {numbers}.", en: "Numbers: {numbers}."}
    fix: {kk: "Бағалауды қайта ашып, мәліметті түзетіңіз.", ru: "Откройте оценку снова и исправьте сведения.", en: "Reopen the evaluation and correct the fact."}
  objections-may-come:
    title: {kk: "Орган әлі қарсылық білдіре алады", ru: "Орган ещё может возразить", en: "The body may still object"}
    detail: {kk: "Мерзім: {due}.", ru: "Срок: {due}.", en: "Until {due}."}
    fix: {kk: "Мерзімнің аяқталуын немесе органның келісімін күтіңіз.", ru: "Дождитесь окончания срока или согласия органа.", en: "Wait for the deadline, or for the body's agreement."}
  figures-changed:
    title: {kk: "Қол қойылған мәтін қазіргі балдар емес", ru: "Подписаны не нынешние баллы", en: "The signed figures differ from the current ones"}
    detail: {kk: "Бақылау сомасы: {expected}.", ru: "Контрольная сумма: {expected}.", en: "Checksum: {expected}."}
    fix: {kk: "Қазіргі парақты қарап, соған қол қойыңыз.", ru: "Посмотрите нынешний лист и подпишите его.", en: "Read the current sheet and sign that one."}
  evaluation-is-approved:
    title: {kk: "Бағалау бекітілген", ru: "Оценка утверждена", en: "The evaluation is approved"}
    fix: {kk: "Түзету үшін себебін көрсетіп жаңа нұсқа бастаңыз.", ru: "Чтобы исправить, начните новую версию с указанием причины.", en: "To correct it, begin a new version with its reason."}
  no-such-version:
    title: {kk: "Мұндай нұсқа бекітілмеген", ru: "Такая версия не утверждалась", en: "No such version was approved"}
    fix: {kk: "Нөмірін тексеріңіз.", ru: "Проверьте номер версии.", en: "Check the number of the version."}
  body-there:
    title: {kk: "Бұл БСН-мен орган қосылып қойған: {name}", ru: "С этим БИН уже добавлен орган: {name}", en: "A body with this BIN already exists: {name}"}
    fix: {kk: "БСН-ді тексеріңіз немесе сол органның атауын түзетіңіз.", ru: "Проверьте БИН или исправьте название того органа.", en: "Check the BIN, or correct that body's name."}
