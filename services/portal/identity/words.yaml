# Texts about passwords from a counter, clerks' requests and the notices to an account's holder.
account-notices: {kk: "Кабинеттегі өзгерістер", ru: "Изменения в кабинете", en: "Changes to your account"}
all-account-notices: {kk: "Барлық өзгерістер", ru: "Все изменения", en: "All changes"}
account-notices-how:
  kk: Мұны сіз жасамаған және сұрамаған болсаңыз, дереу мекеме басшысына хабарласыңыз. ЭЦҚ-ңыз болса, онымен кіріп, жаңа құпиясөз таңдаңыз.
  ru: Если вы этого не делали и не просили, сразу обратитесь к руководителю учреждения. Если у вас есть ЭЦП, войдите с ней и выберите новый пароль.
  en: If you neither did this nor asked for it, contact the head of the office at once. If you have an EDS, log in with it and choose a new password.
other-office-missing: {kk: "Басқа мекемедегі өтінішіңіз көрінбей ме?", ru: "Не видно заявления из другого учреждения?", en: "Is an application at another office missing?"}
password-limited-to:
  kk: "Құпиясөзіңіз кеңсенің кодымен таңдалған. Ол онымен берілген өтініштерді және мына мекемелердің істерін ғана ашады:"
  ru: "Ваш пароль выбран по коду канцелярии. Он открывает только поданные с ним заявления и дела этих учреждений:"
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

# The second factor.
second-factor: {kk: "Екінші фактор", ru: "Второй фактор", en: "Second factor"}
factor-about:
  kk: Құпиясөзден кейін телефоныңыздағы қолданба көрсеткен код сұралады. Сонда ұрланған құпиясөздің өзімен ешкім кіре алмайды.
  ru: После пароля система спрашивает код из приложения на вашем телефоне. Так одного украденного пароля для входа не хватит.
  en: After your password, you enter a code from an app on your phone. A stolen password alone then lets nobody in.
factor-settings: {kk: "Екінші факторды баптау", ru: "Настроить второй фактор", en: "Second factor settings"}
factor-on: {kk: "Қосылған. Қалған резервтік кодтар: {}.", ru: "Подключён. Осталось резервных кодов: {}.", en: "It is on. Recovery codes left: {}."}
factor-off: {kk: "Қосылмаған.", ru: "Не подключён.", en: "It is not set up."}
factor-required:
  kk: Сіздің рөліңізбен кіру үшін ЭЦҚ не құпиясөз бен екінші фактор қажет.
  ru: С вашей ролью входят с ЭЦП или с паролем и вторым фактором.
  en: Your role requires a login by certificate, or by password and a second factor.
factor-without-password:
  kk: Сізде құпиясөз жоқ, сіз тек ЭЦҚ арқылы кіресіз. Ол үшін екінші фактор қажет емес.
  ru: У вас нет пароля, вы входите только с ЭЦП. Второй фактор для этого не нужен.
  en: You have no password and log in only by certificate, which needs no second factor.
password-for-new-email: {kk: "Мекенжайды өзгерту үшін қажет", ru: "Нужен, чтобы изменить адрес", en: "Needed to change the address"}
password-is-weak:
  kk: Құпиясөзіңізді табу оңай. Қазір жаңасын таңдаңыз.
  ru: Ваш пароль легко подобрать. Выберите новый сейчас.
  en: Your password is easy to guess. Choose a new one now.
factor-prove:
  kk: Өзгерту үшін бұл сіз екеніңізді растаңыз.
  ru: Чтобы внести изменение, подтвердите, что это вы.
  en: To make a change, confirm that it is you.
factor-set-up: {kk: "Екінші факторды қосу", ru: "Подключить второй фактор", en: "Set up a second factor"}
factor-new-codes: {kk: "Жаңа резервтік кодтар алу", ru: "Получить новые резервные коды", en: "Get new recovery codes"}
factor-move: {kk: "Басқа телефонға көшіру", ru: "Перенести на другой телефон", en: "Move to another phone"}
factor-removed: {kk: "Екінші фактор өшірілді", ru: "Второй фактор отключён", en: "The second factor is removed"}
factor-remove: {kk: "Екінші факторды өшіру", ru: "Отключить второй фактор", en: "Remove the second factor"}
factor-code: {kk: "Растау коды", ru: "Код подтверждения", en: "Verification code"}
factor-code-hint:
  kk: Аутентификатор қолданбасындағы алты цифр немесе резервтік код
  ru: Шесть цифр из приложения-аутентификатора или резервный код
  en: Six digits from your authenticator app, or a recovery code
factor-lost: {kk: "Телефоныңыз жаныңызда жоқ па?", ru: "Нет телефона под рукой?", en: "No phone at hand?"}
factor-lost-how:
  kk: Резервтік кодтардың бірін енгізіңіз. Олар да жоғалса, оператордан екінші факторды өшіруді сұраңыз.
  ru: Введите один из резервных кодов. Если потеряны и они, попросите оператора сбросить второй фактор.
  en: Enter one of your recovery codes. If they are lost too, ask the operator to reset your second factor.
factor-install:
  kk: Телефоныңызға аутентификатор қолданбасын орнатыңыз, мысалы Google Authenticator, Microsoft Authenticator немесе FreeOTP.
  ru: Установите на телефон приложение-аутентификатор, например Google Authenticator, Microsoft Authenticator или FreeOTP.
  en: Install an authenticator app on your phone, such as Google Authenticator, Microsoft Authenticator or FreeOTP.
factor-scan: {kk: "Қолданбада осы QR-кодты сканерлеңіз.", ru: "Отсканируйте в приложении этот QR-код.", en: "Scan this QR code in the app."}
factor-qr: {kk: "Қолданбаға арналған QR-код", ru: "QR-код для приложения", en: "QR code for the app"}
factor-type-key: {kk: "Немесе қолданбаға мына кілтті енгізіңіз:", ru: "Или введите в приложении этот ключ:", en: "Or type this key into the app:"}
factor-open-app: {kk: "Осы телефондағы қолданбада ашу", ru: "Открыть в приложении на этом телефоне", en: "Open in the app on this phone"}
factor-first-code: {kk: "Қолданба көрсеткен алты цифрды енгізіңіз", ru: "Введите шесть цифр из приложения", en: "Enter the six digits that the app shows"}
factor-confirm: {kk: "Растау", ru: "Подтвердить", en: "Confirm"}
recovery-codes: {kk: "Резервтік кодтар", ru: "Резервные коды", en: "Recovery codes"}
recovery-codes-how:
  kk: Бұл кодтар енді көрсетілмейді. Оларды басып шығарып немесе жазып алып, телефоннан бөлек сақтаңыз. Әр код қолданбадағы кодтың орнына бір рет жарайды. Бұрынғы резервтік кодтарыңыз болса, олар енді жарамсыз.
  ru: Больше эти коды показаны не будут. Распечатайте или перепишите их и храните отдельно от телефона. Каждый один раз заменяет код из приложения. Прежние резервные коды, если они были, больше не действуют.
  en: These codes will not be shown again. Print them or write them down, and keep them apart from your phone. Each replaces a code from the app once. Any earlier recovery codes no longer work.
recovery-codes-saved: {kk: "Сақтадым, жалғастыру", ru: "Коды сохранены, продолжить", en: "I have saved them, continue"}

# The security log, and who opened a citizen's data.
security-log: {kk: "Қауіпсіздік журналы", ru: "Журнал безопасности", en: "Security log"}
security-log-how:
  kk: Жүйеге кірулер, бас тартулар және құқықтардың өзгеруі — кім, қашан және қай мекенжайдан.
  ru: Входы, отказы и изменения прав — кто, когда и с какого адреса.
  en: "Logins, refusals and changes of rights: who, when and from which address."
log-person: {kk: "Адам: ЖСН немесе аты-жөні", ru: "Человек: ИИН или имя", en: "Person: IIN or name"}
log-kind: {kk: "Жазба түрі", ru: "Вид записи", en: "Kind of entry"}
log-since: {kk: "Бірінші күн", ru: "Первый день", en: "First day"}
log-until: {kk: "Соңғы күн", ru: "Последний день", en: "Last day"}
log-roles: {kk: "Рөлдер мен комиссия құрамы", ru: "Роли и состав комиссий", en: "Roles and seats"}
log-credentials: {kk: "Құпиясөздер мен кодтар", ru: "Пароли и коды", en: "Passwords and codes"}
log-details: {kk: "Аты-жөні мен мекенжайының өзгеруі", ru: "Изменения имени и адреса", en: "Changes of name and address"}
log-policies: {kk: "Бақылау ережелері", ru: "Правила контроля", en: "Policies"}
log-logins: {kk: "Кіру және шығу", ru: "Входы и выходы", en: "Logins and logouts"}
log-failures: {kk: "Сәтсіз кірулер", ru: "Неудачные входы", en: "Failed logins"}
log-refusals: {kk: "Рұқсат берілмеген әрекеттер", ru: "Отказы в доступе", en: "Refusals of access"}
log-erasures: {kk: "Деректерді жою", ru: "Удаление данных", en: "Erasures"}
log-only: {kk: "Тек осы адам туралы: {0}", ru: "Только об этом человеке: {0}", en: "Only about {0}"}
log-everybody: {kk: "Барлығын көрсету", ru: "Показать всех", en: "Show everybody"}
log-choose-person: {kk: "Адамды таңдаңыз", ru: "Выберите человека", en: "Choose the person"}
log-no-person: {kk: "Мұндай адам табылмады.", ru: "Такой человек не найден.", en: "No such person was found."}
log-empty: {kk: "Мұндай жазба жоқ.", ru: "Таких записей нет.", en: "No matching entries."}
log-by: {kk: "орындаған", ru: "автор действия", en: "by"}
log-application: {kk: "өтініш", ru: "заявление", en: "application"}
log-body: {kk: "құрамы", ru: "состав", en: "members"}
log-address: {kk: "мекенжайы {0}", ru: "адрес {0}", en: "address {0}"}
log-no-address: {kk: "мекенжайы жазылмаған", ru: "адрес не записан", en: "address not recorded"}
log-citizen: {kk: "Есептік жазба", ru: "Учётная запись", en: "Account"}
log-command-line: {kk: "Сервердің пәрмен жолы", ru: "Командная строка сервера", en: "The server's command line"}
log-period-wrong: {kk: "Кезең дұрыс көрсетілмеген", ru: "Период указан неверно", en: "The period isn't valid"}
log-period-wrong-how:
  kk: Күндерді күнтізбеден таңдаңыз. Соңғы күн біріншісінен ерте болмауы керек.
  ru: Выберите дни в календаре. Последний день не может быть раньше первого.
  en: Choose the days from the calendar. The last day can't be before the first.
past-roles: {kk: "Бұрынғы рөлдері", ru: "Прежние роли", en: "Past roles"}
role-granted-at: {kk: "Берілді: {0}", ru: "Выдана: {0}", en: "Granted: {0}"}
role-revoked-at: {kk: "Қайтарып алынды: {0}", ru: "Отозвана: {0}", en: "Revoked: {0}"}
disclosures: {kk: "Деректерімді кім ашты", ru: "Кто открывал мои данные", en: "Who opened my data"}
reading-ground: {kk: "Құқықтық негізі: {0}", ru: "Правовое основание: {0}", en: "Legal ground: {0}"}
disclosures-how:
  kk: Есептік жазбаңызды, өтініштеріңізді және сіз енгізілген тізімдерді қай мекеме және қашан ашқаны. Қызметкердің аты-жөнін аудитор көре алады. Басқа портал арқылы кіру күніне бір рет көрсетіледі.
  ru: Какое учреждение и когда открывало вашу учётную запись, ваши заявления и списки, в которые вы включены. Имя сотрудника может увидеть аудитор. Вход через другой портал показывается раз в день.
  en: Which office opened your account, your applications or a list that names you, and when. The auditor can see the official's name. A login through another portal is shown once a day.
