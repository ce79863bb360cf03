# The commands on a complaint.
commands:
  complain:
    title: {kk: "Шағым беру", ru: "Подать жалобу", en: "Complain"}
    effect:
      kk: Шағымды мекеме басшысы немесе жоғары тұрған орган қарайды. Шағым бергеннен жағдайыңыз нашарламайды.
      ru: Жалобу рассмотрит руководитель учреждения или вышестоящий орган. Из-за жалобы Ваше положение не ухудшится.
      en: The head of the office or a higher body will consider it. Complaining cannot leave you worse off.
    fields:
      about: &about {title: {kk: "Шағым не туралы", ru: "На что жалоба", en: "What the complaint is about"}}
      text:
        title: {kk: "Немен келіспейсіз?", ru: "С чем Вы не согласны?", en: "What do you disagree with?"}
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
    fields:
      about: *about
      text:
        title: {kk: "Шағымның қысқаша мазмұны", ru: "Суть жалобы", en: "The complaint in short"}
        hint: {kk: "Ауызша шағымды толық жазып алыңыз.", ru: "Устную жалобу запишите полностью.", en: "Write a spoken complaint down in full."}
      scans: *scans
      at:
        title: {kk: "Шағым бұрын түскен болса, қабылданған уақыты", ru: "Время приёма, если жалоба поступила раньше", en: "When it was received, if that was earlier"}
  pass-complaint-on:
    title: {kk: "Жоғары тұрған органға жіберу", ru: "Направить в вышестоящий орган", en: "Pass to the higher body"}
    effect:
      kk: Шағымды іс материалдарымен бірге өзіңіз жіберіп, содан кейін осында белгілеңіз. Өтініш беруші хабарлама алады.
      ru: Сначала отправьте жалобу вместе с делом, затем отметьте это здесь. Заявитель получит сообщение.
      en: Send the complaint together with the case's file first, and then record it here. The applicant gets a message.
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
    title: {kk: "Мерзімнің ұзартылғанын жазу", ru: "Записать продление срока", en: "Record more time"}
    effect:
      kk: Мерзім бір рет және аяқталмай тұрып ұзартылады. Өтініш берушіге жаңа мерзім мен себебі хабарланады.
      ru: Срок продлевают один раз и до его истечения. Заявитель узнает новый срок и причину.
      en: The time is extended once, and before it has ended. The applicant is told the new deadline and the reason.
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
    title: {kk: "Шағымды қанағаттандыру", ru: "Удовлетворить жалобу", en: "Satisfy the complaint"}
    effect:
      kk: Шағым толық қанағаттандырылады, мұны кері қайтаруға болмайды. Келіспесеңіз, кеңсе оны жоғары тұрған органға жібереді.
      ru: Жалоба будет удовлетворена полностью, отменить это нельзя. Если вы не согласны, канцелярия направит её в вышестоящий орган.
      en: The complaint is satisfied in full, which cannot be undone. If you disagree with it, the chancellery passes it to the higher body.
    fields:
      complaint: *complaint
      about: *about
      consequence: {title: {kk: "Не болады", ru: "Что произойдёт", en: "What happens"}}
      reasons: &reasons
        title: {kk: "Себептері", ru: "Причины", en: "Reasons"}
        hint: {kk: "Оларды өтініш беруші оқиды.", ru: "Их прочитает заявитель.", en: "The applicant will read them."}
  record-complaint-decision:
    title: {kk: "Шағым бойынша шешімді жазу", ru: "Записать решение по жалобе", en: "Record the decision on it"}
    effect: &decision-effect
      kk: Шағым қанағаттандырылса, даулы шешімнің немесе тоқтатудың күші бірден жойылады, мұны кері қайтаруға болмайды.
      ru: Если жалоба удовлетворена, обжалованное решение или прекращение сразу отменяется, и вернуть его нельзя.
      en: If the complaint was satisfied, the decision or the stop is cancelled at once, which cannot be undone.
    fields: &decision-fields
      complaint: *complaint
      about: *about
      decided_by: {title: {kk: "Кім шешті", ru: "Кто решил", en: "Who decided"}}
      outcome: {title: {kk: "Нәтижесі", ru: "Результат", en: "Outcome"}}
      reasons: *reasons
      scans: *scans
  record-court-decision:
    title: {kk: "Сот шешімін жазу", ru: "Записать решение суда", en: "Record a court's decision"}
    effect: *decision-effect
    fields: *decision-fields
  retract-complaint-decision:
    title: {kk: "Қате жазбаны жою", ru: "Отменить ошибочную запись", en: "Retract a mistaken record"}
    effect:
      kk: Соңғы жазылған шешім мен оның хабарламасы күшін жояды. Шағым бұрынғы қалпына, бұрынғы мерзімдерімен келеді. Одан кейін дұрыс шешімді жазуға болады.
      ru: Последнее записанное решение и уведомление о нём утратят силу. Жалоба вернётся в прежнее состояние с прежними сроками. Затем можно записать верное решение.
      en: The latest recorded decision and its notice are no longer valid. The complaint stands as before, with the same deadlines. You can then record the right decision.
    fields:
      complaint: *complaint
      about: *about
      reason:
        title: {kk: "Қате неде", ru: "В чём ошибка", en: "What the mistake was"}
        hint: {kk: "Мұны өтініш беруші оқиды.", ru: "Это прочитает заявитель.", en: "The applicant will read this."}
  withdraw-complaint:
    title: {kk: "Шағымды қайтарып алу", ru: "Отозвать жалобу", en: "Take the complaint back"}
    effect:
      kk: Шағым қаралмайды, бәрі бұрынғыдай қалады.
      ru: Жалобу рассматривать не будут, всё останется как было.
      en: The complaint will not be considered, and everything stays as it was.
    fields: {complaint: *complaint, about: *about}
  record-complaint-withdrawal:
    title: {kk: "Шағымның қайтарып алынғанын жазу", ru: "Записать отзыв жалобы", en: "Record that it was taken back"}
    effect:
      kk: Шағым өтініш берушінің сұрауы бойынша қараусыз қалады.
      ru: По просьбе заявителя жалоба останется без рассмотрения.
      en: At the applicant's request, the complaint is left unconsidered.
    fields: {complaint: *complaint, about: *about, scans: *scans}
