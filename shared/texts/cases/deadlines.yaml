commands:
  suspend-case:
    routine: true
    title: {kk: "Істі тоқтата тұру", ru: "Приостановить дело", en: "Suspend the case"}
    effect:
      kk: Көрсетілген күнге дейін барлық мерзім тоқтап тұрады, өтініш беруші себебін біледі.
      ru: До указанного дня все сроки стоят, заявитель узнает причину.
      en: All time limits are paused until the stated day, and the applicant is told why.
    done: {kk: "Іс тоқтатыла тұрды", ru: "Дело приостановлено", en: "The case is suspended"}
  resume-case:
    title: {kk: "Істі жалғастыру", ru: "Возобновить дело", en: "Resume the case"}
    effect:
      kk: Мерзімдер қайта есептеле бастайды, өтініш беруші бұл туралы біледі.
      ru: Сроки снова пойдут, заявитель об этом узнает.
      en: The time limits run again, and the applicant is notified.
    done: {kk: "Іс жалғастырылды", ru: "Дело возобновлено", en: "The case is resumed"}
  extend-term:
    routine: true
    title: {kk: "Мерзімді ұзарту", ru: "Продлить срок", en: "Extend the time limit"}
    effect:
      kk: Жаңа мерзім бұрынғы сәттен бастап есептеледі, өтініш беруші себебін біледі.
      ru: Новый срок считается с того же момента, заявитель узнает причину.
      en: The new time limit counts from the same starting moment, and the applicant is told why.
    done: {kk: "Мерзім ұзартылды", ru: "Срок продлён", en: "The time limit is extended"}
