commands:
  convene:
    title: {kk: "Отырыс тағайындау", ru: "Назначить заседание", en: "Convene a sitting"}
    effect:
      kk: Есептік жазбасы бар мүшелерге шақыру жіберіледі, өтініш берушілер күнін біледі.
      ru: Члены комиссии с учётной записью получат приглашение, заявители узнают дату.
      en: Every member with an account is invited, and the applicants are told the date.
    done: {kk: "Отырыс тағайындалды", ru: "Заседание назначено", en: "The sitting is convened"}
    fields:
      sent_back: {title: {kk: "Қайта қарауға қайтарылды", ru: "Возвращено на повторное рассмотрение", en: "Sent back to be heard again"}}
  postpone-sitting:
    routine: true
    title: {kk: "Отырысты басқа күнге ауыстыру", ru: "Перенести заседание", en: "Postpone the sitting"}
    effect:
      kk: Мүшелер мен өтініш берушілер жаңа күнін біледі.
      ru: Члены комиссии и заявители узнают новую дату.
      en: The members and the applicants are told the new date.
    done: {kk: "Отырыс басқа уақытқа ауыстырылды", ru: "Заседание перенесено", en: "The sitting is postponed"}
    fields:
      starts_at: {title: {kk: "Жаңа күні мен уақыты", ru: "Новые дата и время", en: "New date and time"}}
  cancel-sitting:
    routine: true
    title: {kk: "Отырысты болдырмау", ru: "Отменить заседание", en: "Cancel the sitting"}
    effect:
      kk: Мүшелерге хабар барады. Күн тәртібіндегі өтініштер жаңа отырысты күтеді.
      ru: Члены комиссии узнают об этом. Заявления с повестки будут ждать нового заседания.
      en: The members are notified. The applications on the agenda wait for a new sitting.
    done: {kk: "Отырыс болмайтын болды", ru: "Заседание отменено", en: "The sitting is cancelled"}
  add-item:
    title: {kk: "Күн тәртібіне өтініш қосу", ru: "Добавить заявление в повестку", en: "Add an application to the agenda"}
    effect:
      kk: Мүшелер оны күн тәртібінен көреді, өтініш беруші отырыс күнін біледі.
      ru: Члены комиссии увидят заявление в повестке, заявитель узнает дату заседания.
      en: The members see it on the agenda, and the applicant is told the date.
    done: {kk: "Өтініш күн тәртібіне қосылды", ru: "Заявление добавлено в повестку", en: "The application is on the agenda"}
  move-item:
    routine: true
    title: {kk: "Басқа отырысқа ауыстыру", ru: "Перенести на другое заседание", en: "Move to another sitting"}
    effect:
      kk: Өтініш сол отырыстың күн тәртібіне өтеді, өтініш беруші жаңа күнін біледі.
      ru: Заявление перейдёт в повестку того заседания, заявитель узнает новую дату.
      en: It goes to the agenda of that sitting, and the applicant is told the new date.
    done: {kk: "Мәселе басқа отырысқа ауыстырылды", ru: "Вопрос перенесён на другое заседание", en: "The item is moved to another sitting"}
  take-off-item:
    routine: true
    title: {kk: "Күн тәртібінен алу", ru: "Снять с повестки", en: "Take off the agenda"}
    effect:
      kk: Өтініш жаңа отырысты күтеді.
      ru: Заявление будет ждать нового заседания.
      en: The application waits for a new sitting.
    done: {kk: "Мәселе күн тәртібінен алынды", ru: "Вопрос снят с повестки", en: "The item is taken off the agenda"}

problems:
  sitting-not-ahead:
    title: {kk: "Отырыс уақыты өтіп кеткен", ru: "Время заседания уже прошло", en: "The time of the sitting has passed"}
    detail: {kk: "Көрсетілген уақыт: {starts_at}.", ru: "Указано время: {starts_at}.", en: "Given: {starts_at}."}
    fix:
      kk: Мүшелер алдын ала білуі үшін алдағы күн мен уақытты таңдаңыз.
      ru: Выберите день и час впереди, чтобы члены узнали о нём заранее.
      en: Choose a day and time in the future, so that the members can be notified.
  body-without-chair:
    title: {kk: "Бұл күні органның төрағасы жоқ", ru: "В этот день у органа нет председателя", en: "The body has no chair on that day"}
    fix:
      kk: Оператордан төраға тағайындауды сұраңыз немесе басқа күнді таңдаңыз.
      ru: Попросите оператора назначить председателя или выберите другой день.
      en: Ask the operator to appoint a chair, or choose another day.
  rules-differ:
    title:
      kk: Бұл өтініштер әртүрлі қағидалар бойынша қаралады
      ru: Эти заявления рассматриваются по разным правилам
      en: These applications are decided by different rules
    fix:
      kk: Оларды бөлек отырыстарға енгізіңіз.
      ru: Разнесите их по отдельным заседаниям.
      en: Put them on the agendas of separate sittings.
  not-on-agenda:
    title: {kk: "Өтініш бұл отырыстың күн тәртібінде жоқ", ru: "Заявления нет в повестке этого заседания", en: "The application isn't on this agenda"}
    fix:
      kk: Өтініштің бетін ашып, оның қай отырысқа ауысқанын қараңыз.
      ru: Откройте заявление и посмотрите, на каком оно теперь заседании.
      en: Open the application to see at which sitting it is now.
  same-sitting:
    title: {kk: "Өтініш осы отырыстың күн тәртібінде тұр", ru: "Заявление и так стоит на этом заседании", en: "The application is at this sitting already"}
    fix: {kk: "Басқа отырысты таңдаңыз.", ru: "Выберите другое заседание.", en: "Choose another sitting."}
  sitting-over:
    title: {kk: "Бұл отырыс болмайды немесе кворумсыз аяқталды", ru: "Заседание не состоится или завершилось без кворума", en: "The sitting was called off or ended without a quorum"}
    fix: {kk: "Жаңа отырыс тағайындаңыз.", ru: "Назначьте новое заседание.", en: "Convene a new sitting."}
  roll-call-held:
    title: {kk: "Отырыс басталып кетті", ru: "Заседание уже началось", en: "The sitting has begun"}
    fix:
      kk: Қатысушылар қате белгіленсе, хатшы түзетеді; қаралмаған мәселені басқа отырысқа ауыстыруға болады.
      ru: Если присутствующие отмечены неверно, секретарь это исправит; нерассмотренный вопрос можно перенести на другое заседание.
      en: The secretary can correct the attendance. An undecided item can be moved to another sitting.
