commands:
  intend-revocation:
    title: {kk: "Жалған құжаттарға байланысты күшін жою туралы хабарлау", ru: "Объявить об отмене из-за ложных документов", en: "Announce a cancellation for false documents"}
    effect:
      kk: "Тек құжаттар көрінеу жалған болса қолданыңыз. Өтініш берушіге хабарланады, ол қарсылық білдіре алады. Түпкілікті шешімге дейін төлемдер жалғасады."
      ru: "Только если документы были заведомо ложными. Заявителю сообщат, и он сможет возразить. До окончательного решения выплаты продолжаются."
      en: "Use this only if the documents were knowingly false. The applicant is told and may object. Payments go on until the final decision."
    done: {kk: "Күшін жою ниеті туралы хабарланды", ru: "О намерении отменить объявлено", en: "The cancellation is announced"}
    fields:
      reasons: {title: {kk: "Қай құжаттар жалған және неге (өтініш беруші оқиды)", ru: "Какие документы ложны и почему (это прочтёт заявитель)", en: "Which documents are false, and why (the applicant reads this)"}}
      told_at: {title: {kk: "Хат кейін жетсе, оның жететін уақыты", ru: "Когда дойдёт письмо, если не сегодня", en: "When a letter arrives, if later than today"}}
  revoke-grant:
    section: hearing
    title: {kk: "Берілгеннің күшін жою", ru: "Отменить назначенное", en: "Cancel the grant"}
    effect:
      kk: "Төленгеннің бәрі қайтарылуға тиіс болады, бұдан былай ештеңе жіберілмейді, қол қойылмаған шарт жабылады. Өтініш берушіге хабарланады. Мұны тек қанағаттандырылған шағым кері қайтарады."
      ru: "Всё выплаченное подлежит возврату, больше ничего не отправляется, неподписанный договор закрывается. Заявителю сообщат. Отменить это может только удовлетворённая жалоба."
      en: "All that was paid becomes owed, nothing more is sent, and an unsigned contract is closed. The applicant is told. Only a satisfied complaint undoes this."
    done: {kk: "Берілгеннің күші жойылды", ru: "Назначенное отменено", en: "The grant is cancelled"}
    fields:
      reasons: {title: {kk: "Себептері (өтініш беруші оқиды)", ru: "Причины (это прочтёт заявитель)", en: "Reasons (the applicant reads them)"}}
  drop-revocation:
    section: hearing
    title: {kk: "Берілгенді күшінде қалдыру", ru: "Оставить назначенное в силе", en: "Leave the grant in force"}
    effect:
      kk: "Тыңдау аяқталады. Өтініш берушіге хабарланады."
      ru: "Заслушивание завершится. Заявителю сообщат."
      en: "The hearing ends. The applicant is told."
    done: {kk: "Берілгені күшінде қалды", ru: "Назначенное осталось в силе", en: "The grant stays in force"}

problems:
  no-grant-to-revoke:
    title: {kk: "Бұл істе осылай күшін жоятын ештеңе жоқ", ru: "В этом деле нечего отменять таким способом", en: "This case has no grant that can be cancelled this way"}
    fix: {kk: "Шешім әлі хабарланбаса, оны түзетіңіз.", ru: "Если о решении ещё не сообщили, исправьте его.", en: "If the applicant has not been told yet, correct the decision instead."}
  grant-contested:
    title: {kk: "Шешімге шағым берілген", ru: "Решение обжаловано", en: "The decision is contested"}
    detail: {kk: "Шағымның нөмірі – {number}.", ru: "Номер жалобы – {number}.", en: "The complaint's number is {number}."}
    fix: {kk: "Шағым бойынша шешімді және оның орындалуын күтіңіз.", ru: "Дождитесь решения по жалобе и его исполнения.", en: "Wait until the complaint is decided and the decision is carried out."}
  revocation-already-announced:
    title: {kk: "Күшін жою немесе талап туралы хабарланып қойған", ru: "Об отмене или требовании уже объявлено", en: "A cancellation or a demand is already announced"}
    fix: {kk: "Істі қайта ашыңыз.", ru: "Откройте дело заново.", en: "Open the case again."}
  revocation-not-announced:
    title: {kk: "Күшін жою туралы хабарланбаған", ru: "Об отмене не объявлено", en: "No cancellation is announced"}
    fix: {kk: "Өтініш беруші қарсылық білдіре алуы үшін алдымен хабарлаңыз.", ru: "Сначала объявите об отмене, чтобы заявитель мог возразить.", en: "Announce it first, so that the applicant can object."}
  announcement-dropped:
    title: {kk: "Бұл алдын ала шешім {day} күні кері қайтарып алынды", ru: "Это предварительное решение отозвано {day}", en: "This preliminary decision was withdrawn on {day}"}
    fix: {kk: "Бұл құжатқа сүйенбеңіз. Істің жай-күйін оны бергендерден сұраңыз.", ru: "Не полагайтесь на этот документ. О состоянии дела спросите у тех, кто его выдал.", en: "Don't rely on this document. Ask the office that issued it about the case."}
  revocation-not-heard-yet:
    title: {kk: "Өтініш беруші әлі тыңдалған жоқ", ru: "Заявитель ещё не заслушан", en: "The applicant has not been heard yet"}
    detail: {kk: "Шешім қабылдауға болатын уақыт: {revoke_from}.", ru: "Решение возможно с {revoke_from}.", en: "The decision is possible from {revoke_from}."}
    fix: {kk: "Осы уақытты немесе тыңдаудан бас тартуды күтіңіз.", ru: "Дождитесь этого времени или отказа от заслушивания.", en: "Wait until then, or until the applicant waives the hearing."}
  grant-is-revoked:
    title: {kk: "Басшы берілгеннің күшін жойған", ru: "Руководитель отменил назначенное", en: "The head has cancelled the grant"}
    fix: {kk: "Оны тек қанағаттандырылған шағым қалпына келтіреді.", ru: "Восстановить его может только удовлетворённая жалоба.", en: "Only a satisfied complaint restores it."}
