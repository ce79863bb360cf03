# Texts about passwords from a counter, clerks' requests and the notices to an account's holder.
account-notices: {kk: "Кабинеттегі өзгерістер", ru: "Изменения в кабинете", en: "Changes to your account"}
all-account-notices: {kk: "Барлық өзгерістер", ru: "Все изменения", en: "All changes"}
account-notices-how:
  kk: Мұны сіз жасамаған және сұрамаған болсаңыз, ЭЦҚ-мен кіріп, жаңа құпиясөз таңдаңыз немесе мекеме басшысына хабарласыңыз.
  ru: Если вы этого не делали и не просили, войдите с ЭЦП и выберите новый пароль или обратитесь к руководителю учреждения.
  en: If you neither did this nor asked for it, log in with your EDS and choose a new password, or contact the head of the office.
other-office-missing: {kk: "Басқа мекемедегі өтініміңіз көрінбей ме?", ru: "Не видно заявки из другого учреждения?", en: "Is an application at another office missing?"}
password-limited-to:
  kk: "Құпиясөзіңіз кеңсенің кодымен таңдалған. Ол онымен берілген өтінімдерді және мына мекемелердің істерін ғана ашады:"
  ru: "Ваш пароль выбран по коду канцелярии. Он открывает только поданные с ним заявки и дела этих учреждений:"
  en: "Your password was chosen with a counter's code. It opens only the applications filed with it and the cases of these offices:"
add-office-how:
  kk: Басқа мекемені қосу үшін оның қолхатындағы кодты қазіргі құпиясөзіңізбен бірге енгізіңіз. ЭЦҚ-мен кірсеңіз, бәрі көрінеді.
  ru: Чтобы добавить другое учреждение, введите код из его расписки вместе с нынешним паролем. При входе с ЭЦП видно всё.
  en: To add another office, enter the code on its receipt together with your current password. A login with your EDS shows everything.
add-office: {kk: "Қолхаттағы кодты енгізу", ru: "Ввести код из расписки", en: "Enter a receipt's code"}
new-or-current-password-hint:
  kk: Кемінде 10 таңба. Кабинетіңіз бар болса және құпиясөзі есіңізде болса, соны енгізіңіз.
  ru: Не короче 10 знаков. Если у вас уже есть кабинет и вы помните пароль, введите его.
  en: At least 10 characters. If you already have a cabinet and know its password, enter that.
code-unconfirmed:
  kk: Бұл кабинет басқа жерде де қолданылады. Кодты қазіргі құпиясөзбен бірден енгізуге болады. Жаңа құпиясөзді басшы немесе кеңсенің басқа қызметкері кодты растағаннан кейін ғана таңдауға болады.
  ru: Этим кабинетом пользуются и в других местах. С нынешним паролем код можно ввести сразу. Выбрать новый пароль можно только после того, как код подтвердит руководитель или другой сотрудник канцелярии.
  en: This account is in use elsewhere too. The code works at once together with the current password. A new password can be chosen only after the head or another clerk has confirmed the code.
second-official-needed: {kk: "Екінші қызметкердің растауы қажет", ru: "Нужно подтверждение второго сотрудника", en: "A second official has to confirm"}
request-expires: {kk: "Сұраудың күші жойылады: {0}", ru: "Запрос истекает: {0}", en: "The request expires: {0}"}
confirm-code: {kk: "Кабинет кодын растау", ru: "Подтвердить код для кабинета", en: "Confirm the code for the cabinet"}
confirm-account-name: {kk: "Кабинеттегі жаңа аты-жөнді растау", ru: "Подтвердить новое имя в кабинете", en: "Confirm the account's new name"}
