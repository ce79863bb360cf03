# The commands with which a second official decides a clerk's request to change an account.
commands:
  confirm-code:
    title: {kk: "Кабинет кодын растау", ru: "Подтвердить код для кабинета", en: "Confirm the code for the cabinet"}
    effect:
      kk: Бұл кабинет басқа жерде де қолданылады. Адамның жеке басына өзіңіз көз жеткізсеңіз ғана растаңыз. Қолхаттағы кодпен қазіргі құпиясөзді ауыстыруға болады; кабинет иесіне хабарланады.
      ru: Этим кабинетом пользуются и в других местах. Подтверждайте, только если сами убедились в личности человека. Код из расписки позволит заменить нынешний пароль; владельцу кабинета сообщат.
      en: This account is in use elsewhere too. Confirm only if you have checked the person's identity yourself. The code on the receipt can then replace the current password. The holder is told.
    fields:
      holder: &holder {title: {kk: "Өтінімдегі аты-жөні", ru: "Имя в заявке", en: "Name in the application"}}
      clerk: &clerk {title: {kk: "Кім сұрады", ru: "Кто запросил", en: "Requested by"}}
  confirm-account-name:
    title: {kk: "Кабинеттегі жаңа аты-жөнді растау", ru: "Подтвердить новое имя в кабинете", en: "Confirm the account's new name"}
    effect:
      kk: Өтінімдегі аты-жөн түзетілді. Бұл кабинет басқа жерде де қолданылады, сондықтан ондағы аты-жөн сіз растағаннан кейін ғана өзгереді. Кабинет иесіне хабарланады.
      ru: Имя в заявке уже исправлено. Этим кабинетом пользуются и в других местах, поэтому имя в нём изменится только после вашего подтверждения. Владельцу кабинета сообщат.
      en: The name in the application is already corrected. This account is in use elsewhere too, so its name changes only when you confirm. The holder is told.
    fields:
      holder: {title: {kk: "Жаңа аты-жөні", ru: "Новое имя", en: "New name"}}
      clerk: *clerk
  decline-counter-request:
    title: {kk: "Кабинетті өзгертуден бас тарту", ru: "Отклонить изменение кабинета", en: "Decline the change to the account"}
    effect:
      kk: Сұрау жабылады, кабинет өзгеріссіз қалады.
      ru: Запрос будет закрыт, кабинет останется без изменений.
      en: The request is closed and the account stays as it is.
    fields: {holder: *holder, clerk: *clerk}
