commands:
  complain:
    section: complaint
    title: {kk: "Шағым беру", ru: "Подать жалобу", en: "Complain"}
    effect:
      kk: Шағымды мекеме басшысы немесе жоғары тұрған орган қарайды. Шағым бергеннен жағдайыңыз нашарламайды.
      ru: Жалобу рассмотрит руководитель учреждения или вышестоящий орган. Из-за жалобы ваше положение не ухудшится.
      en: The head of the office or a higher body will consider it. Complaining cannot leave you worse off.
    done: {kk: "Шағымыңыз қабылданды", ru: "Ваша жалоба принята", en: "Your complaint is received"}
    fields:
      about: &about {title: {kk: "Шағым не туралы", ru: "На что жалоба", en: "What the complaint is about"}}
      reduction: &reduction {title: {kk: "Шағым азайту немесе талап туралы болса, қайсысы", ru: "Если на уменьшение или требование, то на какое", en: "If it is about a reduction or a demand, which one"}}
      text:
        title: {kk: "Немен келіспейсіз?", ru: "С чем вы не согласны?", en: "What do you disagree with?"}
        hint:
          kk: Өз сөзіңізбен жазыңыз. Немесе шағымды қағазға жазып, төменде фотосуретін тіркеңіз.
          ru: Напишите своими словами. Или напишите жалобу на бумаге и приложите ниже её фотографию.
          en: Use your own words. Or write the complaint on paper, and attach a photo of it below.
      scans: &scans {title: {kk: "Файлдар", ru: "Файлы", en: "Files"}}
  register-complaint:
    title: {kk: "Шағымды тіркеу", ru: "Зарегистрировать жалобу", en: "Register a complaint"}
    effect:
      kk: Шағым нөмір алады, мерзімдері қабылданған уақыттан есептеледі. Кешіккен шағым да қабылданады. Қолхатты басып беріңіз.
      ru: Жалоба получит номер, её сроки пойдут со времени приёма. Опоздавшую жалобу тоже принимают. Распечатайте расписку.
      en: The complaint gets a number, and its time limits run from when it was received. A late one is taken too. Print the receipt.
    done: {kk: "Шағым қабылданды. Нөмір алған соң қолхатты басып беріңіз", ru: "Жалоба принята. Когда у неё есть номер, распечатайте расписку", en: "The complaint is received. Once it has a number, print the receipt"}
    fields:
      about: *about
      reduction: *reduction
      text:
        title: {kk: "Шағымның қысқаша мазмұны", ru: "Суть жалобы", en: "The complaint in short"}
        hint: {kk: "Ауызша шағымды толық жазып алыңыз.", ru: "Устную жалобу запишите полностью.", en: "Write a spoken complaint down in full."}
      scans: *scans
      at:
        title: {kk: "Шағым бұрын түскен болса, қабылданған уақыты", ru: "Время приёма, если жалоба поступила раньше", en: "When it was received, if that was earlier"}
  pass-complaint-on:
    section: complaint
    title: {kk: "Жоғары тұрған органға жіберу", ru: "Направить в вышестоящий орган", en: "Pass to the higher body"}
    effect:
      kk: Шағымды іс материалдарымен бірге өзіңіз жіберіп, содан кейін осында белгілеңіз. Өтініш беруші хабарлама алады.
      ru: Сначала отправьте жалобу вместе с делом, затем отметьте это здесь. Заявитель получит сообщение.
      en: Send the complaint together with the case's file first, and then record it here. The applicant gets a message.
    done: {kk: "Шағымның жіберілгені жазылды", ru: "Направление жалобы записано", en: "The complaint is recorded as passed on"}
    fields:
      complaint: &complaint {title: {kk: "Шағым", ru: "Жалоба", en: "Complaint"}}
      about: *about
      to:
        title: {kk: "Қай органға жіберілді", ru: "В какой орган направлена", en: "The body that it was sent to"}
        hint:
          kk: Бос қалса, мекеменің деректемелерінде көрсетілген орган алынады.
          ru: Если не указать, будет взят орган из реквизитов учреждения.
          en: If you leave it empty, it is the body that the office's requisites name.
  extend-complaint:
    section: complaint
    title: {kk: "Мерзімнің ұзартылғанын жазу", ru: "Записать продление срока", en: "Record more time"}
    effect:
      kk: Мерзім бір рет және аяқталмай тұрып ұзартылады. Өтініш берушіге жаңа мерзім мен себебі хабарланады.
      ru: Срок продлевают один раз и до его истечения. Заявитель узнает новый срок и причину.
      en: The time is extended once, and before it has ended. The applicant is told the new deadline and the reason.
    done: {kk: "Жауап беру мерзімі ұзартылды", ru: "Срок ответа продлён", en: "The time to answer is extended"}
    fields:
      complaint: *complaint
      about: *about
      reason: {title: {kk: "Ұзарту себебі", ru: "Причина продления", en: "Why more time is needed"}}
      until:
        title: {kk: "Жаңа соңғы күн", ru: "Новый последний день", en: "The new last day"}
        hint:
          kk: Бос қалса, заң рұқсат ететін ең кеш күн алынады.
          ru: Если не указать, будет самый поздний день, который допускает закон.
          en: If you leave it empty, it is the latest day that the law allows.
  satisfy-complaint:
    section: complaint
    title: {kk: "Шағымды қанағаттандыру", ru: "Удовлетворить жалобу", en: "Satisfy the complaint"}
    effect:
      kk: Шағым толық қанағаттандырылады, мұны кері қайтаруға болмайды. Келіспесеңіз, кеңсе оны жоғары тұрған органға жібереді.
      ru: Жалоба будет удовлетворена полностью, отменить это нельзя. Если вы не согласны, канцелярия направит её в вышестоящий орган.
      en: The complaint is satisfied in full, which cannot be undone. If you disagree with it, the chancellery passes it to the higher body.
    done: {kk: "Шағым қанағаттандырылды", ru: "Жалоба удовлетворена", en: "The complaint is satisfied"}
    fields:
      complaint: *complaint
      about: *about
      consequence: {title: {kk: "Не болады", ru: "Что произойдёт", en: "What happens"}}
      reasons: &reasons
        title: {kk: "Себептері", ru: "Причины", en: "Reasons"}
        hint: {kk: "Оларды өтініш беруші оқиды.", ru: "Их прочитает заявитель.", en: "The applicant will read them."}
  record-complaint-decision:
    section: complaint
    title: {kk: "Шағым бойынша шешімді жазу", ru: "Записать решение по жалобе", en: "Record the decision on it"}
    effect: &decision-effect
      kk: Шағым қанағаттандырылса, даулы шешімнің немесе тоқтатудың күші бірден жойылады, мұны кері қайтаруға болмайды.
      ru: Если жалоба удовлетворена, обжалованное решение или прекращение сразу отменяется, и вернуть его нельзя.
      en: If the complaint was satisfied, the decision or the stop is cancelled at once, which cannot be undone.
    done: {kk: "Шағым бойынша шешім жазылды", ru: "Решение по жалобе записано", en: "The decision on the complaint is recorded"}
    fields: &decision-fields
      complaint: *complaint
      about: *about
      decided_by: {title: {kk: "Кім шешті", ru: "Кто решил", en: "Who decided"}, verdict: true}
      outcome: {title: {kk: "Нәтижесі", ru: "Результат", en: "Outcome"}, verdict: true}
      reasons: *reasons
      scans: *scans
  record-court-decision:
    section: complaint
    title: {kk: "Сот шешімін жазу", ru: "Записать решение суда", en: "Record a court's decision"}
    effect: *decision-effect
    done: {kk: "Сот шешімі жазылды", ru: "Решение суда записано", en: "The court's decision is recorded"}
    fields: *decision-fields
  retract-complaint-decision:
    section: complaint
    title: {kk: "Қате жазбаны жою", ru: "Отменить ошибочную запись", en: "Retract a mistaken record"}
    effect:
      kk: Соңғы жазылған шешім мен оның хабарламасы күшін жояды. Шағым бұрынғы қалпына, бұрынғы мерзімдерімен келеді. Одан кейін дұрыс шешімді жазуға болады.
      ru: Последнее записанное решение и уведомление о нём утратят силу. Жалоба вернётся в прежнее состояние с прежними сроками. Затем можно записать верное решение.
      en: The latest recorded decision and its notice are no longer valid. The complaint stands as before, with the same deadlines. You can then record the right decision.
    done: {kk: "Қате жазба жойылды", ru: "Ошибочная запись отменена", en: "The mistaken record is retracted"}
    fields:
      complaint: *complaint
      about: *about
      reason:
        title: {kk: "Қате неде", ru: "В чём ошибка", en: "What the mistake was"}
        hint: {kk: "Мұны өтініш беруші оқиды.", ru: "Это прочитает заявитель.", en: "The applicant will read this."}
  withdraw-complaint:
    section: complaint
    title: {kk: "Шағымды қайтарып алу", ru: "Отозвать жалобу", en: "Take the complaint back"}
    effect:
      kk: Шағым қаралмайды, бәрі бұрынғыдай қалады.
      ru: Жалобу рассматривать не будут, всё останется как было.
      en: The complaint will not be considered, and everything stays as it was.
    done: {kk: "Шағым қайтарып алынды", ru: "Жалоба отозвана", en: "The complaint is taken back"}
    fields: {complaint: *complaint, about: *about}
  record-complaint-withdrawal:
    section: complaint
    title: {kk: "Шағымның қайтарып алынғанын жазу", ru: "Записать отзыв жалобы", en: "Record that it was taken back"}
    effect:
      kk: Шағым өтініш берушінің сұрауы бойынша қараусыз қалады.
      ru: По просьбе заявителя жалоба останется без рассмотрения.
      en: At the applicant's request, the complaint is left unconsidered.
    done: {kk: "Шағымның қайтарып алынғаны жазылды", ru: "Отзыв жалобы записан", en: "The complaint is recorded as taken back"}
    fields: {complaint: *complaint, about: *about, scans: *scans}

problems:
  unknown-complaint:
    title: {kk: "Бұл істе мұндай шағым жоқ", ru: "В этом деле нет такой жалобы", en: "This case has no such complaint"}
    fix:
      kk: "Шағымды істің бетінен ашыңыз."
      ru: "Откройте жалобу со страницы дела."
      en: "Open the complaint from the case's page."
  complaint-law-unknown:
    title: {kk: "Ол кездегі шағымдану тәртібі жүйеде жоқ", ru: "Порядка обжалования на эту дату в системе нет", en: "The system does not know the law on complaints of that day"}
    fix:
      kk: "Жүйе 2021 жылғы 1 шілдеден бастап түскен шағымдарды қабылдайды. Қабылданған уақытын тексеріңіз."
      ru: "Система принимает жалобы, поступившие с 1 июля 2021 года. Проверьте время приёма."
      en: "It takes complaints that were received from 1 July 2021 on. Check the time of receipt."
  complaint-in-erased-case:
    title: {kk: "Өтініш берушінің деректері жойылған", ru: "Данные заявителя удалены", en: "The applicant's data was erased"}
    fix:
      kk: "Бұл іске енді ештеңе қосуға болмайды. Шағымды мекеменің жалпы хат-хабары ретінде тіркеп, жазбаша жауап беріңіз."
      ru: "В это дело больше ничего добавить нельзя. Зарегистрируйте жалобу в общей корреспонденции учреждения и ответьте письменно."
      en: "Nothing can be added to this case. Register the complaint in the office's general correspondence, and answer it in writing."
  nothing-to-complain-of:
    title: {kk: "Бұл істе мұндай шағымға негіз жоқ", ru: "В этом деле нет того, на что подаётся жалоба", en: "This case has nothing of that kind to complain of"}
    fix:
      kk: "Хабарланған және күшіндегі шешімге, көмектің тоқтатылуына не азайтылуына немесе жауаптың кешігуіне шағымдануға болады. Шешім жаңа ғана хабарланса, біраздан кейін қайталаңыз. Басқа мәселе бойынша мекемеге жазыңыз."
      ru: "Обжаловать можно объявленное и действующее решение, прекращение или уменьшение помощи, а также просроченный ответ. Если о решении сообщили только что, повторите чуть позже. О другом напишите в учреждение."
      en: "You can complain of a decision that was announced and is in force, of a stopped or reduced benefit, or of an overdue answer. If you have only just been told of a decision, try again shortly. About anything else, write to the office."
  complaint-subject-required:
    title: {kk: "Шағымның не туралы екені көрсетілмеген", ru: "Не указано, на что жалоба", en: "The complaint does not say what it is about"}
    fix:
      kk: "Шешімді немесе көмектің тоқтатылуын таңдаңыз."
      ru: "Выберите решение или прекращение помощи."
      en: "Choose the decision or the stop of the benefit."
  empty-complaint:
    title: {kk: "Шағым бос", ru: "Жалоба пустая", en: "The complaint is empty"}
    fix:
      kk: "Немен келіспейтініңізді жазыңыз немесе жазылған шағымның фотосуретін тіркеңіз."
      ru: "Напишите, с чем вы не согласны, или приложите фотографию написанной жалобы."
      en: "Write what you disagree with, or attach a photo of the written complaint."
  complaint-scan-not-uploaded:
    title: {kk: "Файл бұл іске жүктелмеген", ru: "Файл не загружен в это дело", en: "The file was not uploaded to this case"}
    fix: {kk: "Файлды қайта тіркеңіз.", ru: "Приложите файл ещё раз.", en: "Attach the file again."}
  complaint-already-open:
    title: {kk: "Бұл туралы шағым қабылданып қойған", ru: "Жалоба об этом уже принята", en: "A complaint about this is registered already"}
    detail: {kk: "Оның нөмірі – {number}.", ru: "Её номер – {number}.", en: "Its number is {number}."}
    fix:
      kk: "Қайта жіберудің қажеті жоқ. Шағым істің бетінде көрінеді, қосарыңыз болса, сол жерде мекемеге жазыңыз."
      ru: "Отправлять ещё раз не нужно. Жалоба видна на странице дела; чтобы её дополнить, напишите там в учреждение."
      en: "You need not send it again. The case's page shows it; to add something, write to the office there."
  complain-at-counter:
    title: {kk: "Қайталама шағым тек кеңседе қабылданады", ru: "Повторную жалобу принимают только в канцелярии", en: "Another complaint is taken only at the counter"}
    fix:
      kk: "Шағым бойынша шешіммен келіспесеңіз, сотқа жүгіне аласыз. Жаңа мән-жайлар болса, шағымды кеңсеге әкеліңіз."
      ru: "Если вы не согласны с решением по жалобе, можно обратиться в суд. Если есть новые обстоятельства, принесите жалобу в канцелярию."
      en: "If you disagree with the decision on your complaint, you can go to court. If there are new facts, bring a complaint to the counter."
  complaint-already-decided:
    title: {kk: "Шағымды қарау аяқталған", ru: "Рассмотрение жалобы уже завершено", en: "The complaint has already ended"}
    fix:
      kk: "Нәтижесі істің бетінде. Шағым қанағаттандырылмаған болса, сот шешімін жазуға немесе қате жазбаны жоюға болады."
      ru: "Результат есть на странице дела. Если жалобу не удовлетворили, можно записать решение суда или отменить ошибочную запись."
      en: "The case's page shows the outcome. If it was not satisfied, a court's decision can be recorded, or a mistaken record retracted."
  complaint-decision-not-retractable:
    title: {kk: "Бұл жазбаны жоюға болмайды", ru: "Эту запись отменить нельзя", en: "This record cannot be retracted"}
    fix:
      kk: "Тек кеңсе жазған соңғы шешім жойылады. Қанағаттандырылған шағым сол күйінде қалады."
      ru: "Отменить можно только последнее решение, которое записала канцелярия. Удовлетворённая жалоба остаётся удовлетворённой."
      en: "Only the latest decision that the chancellery recorded can be. A satisfied complaint stays satisfied."
  complaint-notice-retracted:
    title: {kk: "Бұл хабарлама қате берілген, оның күші жоқ", ru: "Это уведомление выдано по ошибке и недействительно", en: "This notice was issued by mistake, and is not valid"}
    fix:
      kk: "Шағымның қазіргі жайын істің бетінен немесе кеңседен біліңіз."
      ru: "Что с жалобой сейчас, можно узнать на странице дела или в канцелярии."
      en: "The case's page or the counter tells you how the complaint stands."
  complaint-already-passed-on:
    title: {kk: "Шағым жоғары тұрған органға жіберіліп қойған", ru: "Жалоба уже направлена в вышестоящий орган", en: "The complaint has already been passed on"}
    fix: {kk: "Оның шешімі келгенде жазыңыз.", ru: "Запишите его решение, когда оно придёт.", en: "Record the higher body's decision when it comes."}
  complaint-already-extended:
    title: {kk: "Мерзім бір рет ұзартылған", ru: "Срок уже продлевали", en: "The time has already been extended"}
    fix: {kk: "Екінші рет ұзартуға болмайды.", ru: "Второй раз продлить его нельзя.", en: "It cannot be extended again."}
  complaint-extended-too-late:
    title: {kk: "Жауап беру мерзімі өтіп кеткен", ru: "Срок ответа уже истёк", en: "The time to answer has already ended"}
    detail: {kk: "Соңғы күні: {due}.", ru: "Последний день: {due}.", en: "The last day was {due}."}
    fix:
      kk: "Мерзім бұдан бұрын ұзартылған болса, сол уақытты көрсетіңіз."
      ru: "Если срок продлили раньше, укажите, когда это было."
      en: "If it was extended before that, state when."
  complaint-extension-out-of-range:
    title: {kk: "Мерзімді бұл күнге дейін ұзартуға болмайды", ru: "До этого дня срок продлить нельзя", en: "The time cannot be extended to that day"}
    detail:
      kk: "Қазіргі соңғы күн: {due}. Ең кеш күн: {latest}."
      ru: "Нынешний последний день: {due}. Самый поздний возможный: {latest}."
      en: "The last day is now {due}, and the latest possible one is {latest}."
    fix: {kk: "Осы аралықтағы жұмыс күнін таңдаңыз.", ru: "Выберите рабочий день в этих пределах.", en: "Choose a working day in that range."}
  time-before-complaint:
    title: {kk: "Көрсетілген уақыт тым ерте", ru: "Указано слишком раннее время", en: "The stated time is too early"}
    detail:
      kk: "Шағым бойынша соңғы жазбаның уақыты: {earliest}."
      ru: "Время последней записи по жалобе: {earliest}."
      en: "The complaint's latest record is of {earliest}."
    fix: {kk: "Одан кейінгі уақытты көрсетіңіз.", ru: "Укажите более позднее время.", en: "State a later time."}
  erasure-blocked-by-open-complaints:
    title: {kk: "Бұл адамның шағымы әлі қаралуда", ru: "Жалоба этого человека ещё рассматривается", en: "A complaint of this person is still open"}
    detail: {kk: "Шағымдар: {numbers}.", ru: "Жалобы: {numbers}.", en: "Complaints: {numbers}."}
    fix:
      kk: "Деректерді шағым қаралып, сақтау мерзімі өткен соң жоюға болады."
      ru: "Данные можно будет удалить, когда жалобу рассмотрят и пройдёт срок хранения."
      en: "The data can be erased once the complaint has ended and the time of keeping has passed."
