# Errors of the hearing before a refusal.
not-heard-yet:
  title: {kk: Өтініш беруші әлі тыңдалған жоқ, ru: Заявитель ещё не заслушан, en: The applicant has not been heard yet}
  detail:
    kk: "Бас тартуға болатын ең ерте уақыт: {refuse_from}."
    ru: "Отказать можно не раньше, чем {refuse_from}."
    en: "The refusal is possible from {refuse_from}."
  fix:
    kk: Осы уақытты немесе өтініш берушінің тыңдаудан бас тартуын күтіңіз. Оң шешімді қазір де қабылдауға болады.
    ru: Дождитесь этого времени или отказа заявителя от заслушивания. Положительное решение можно принять и сейчас.
    en: Wait until then, or until the applicant waives the hearing. A favourable decision is possible at once.
refusal-not-announced:
  title: {kk: Өтініш беруші әлі тыңдалған жоқ, ru: Заявитель ещё не заслушан, en: The applicant has not been heard yet}
  detail:
    kk: Оған бас тарту туралы алдын ала шешім жіберілмеген.
    ru: Ему не направлено предварительное решение об отказе.
    en: The applicant has not been told of the intended refusal.
  fix:
    kk: Алдымен алдын ала шешімді жіберіңіз. Қарсылық білдіру мерзімі өткен соң бас тартуға болады.
    ru: Сначала направьте предварительное решение. Отказать можно будет, когда пройдёт срок для возражений.
    en: Announce the refusal first. It becomes possible when the time to object has passed.
ground-not-announced:
  title: {kk: Өтініш беруші бұл негіз бойынша тыңдалған жоқ, ru: По этому основанию заявитель не заслушан, en: The applicant has not been heard on this ground}
  fix:
    kk: Алдын ала шешімдегі негізді таңдаңыз немесе жаңа алдын ала шешім жіберіңіз. Онда мерзімдер қайта басталады.
    ru: Выберите основание из предварительного решения или направьте новое. Тогда сроки начнутся заново.
    en: Choose the announced ground, or announce the refusal again. The periods then start again.
objection-not-answered:
  title: {kk: Қарсылыққа жауап берілмеген, ru: Нет ответа на возражение, en: An objection has no answer}
  detail: {kk: "Қарсылық түскен уақыт: {received}.", ru: "Возражение поступило: {received}.", en: "It was received at {received}."}
  fix:
    kk: Істі қайта ашып, әр қарсылықты оқыңыз да, оның неге қабылданбағанын жазыңыз.
    ru: Откройте дело заново, прочитайте каждое возражение и напишите, почему оно не принято.
    en: Open the case again, read each objection and write why it does not change the decision.
unknown-objection:
  title: {kk: Бұл істе мұндай қарсылық жоқ, ru: Такого возражения в деле нет, en: The case has no such objection}
  fix:
    kk: Істі қайта ашып, онда көрсетілген қарсылықтарға жауап беріңіз.
    ru: Откройте дело заново и ответьте на возражения, которые в нём показаны.
    en: Open the case again and answer the objections that it shows.
hearing-not-required:
  title: {kk: Бұл істе тыңдау өткізілмейді, ru: В этом деле заслушивание не проводится, en: This case has no hearing}
  detail:
    kk: Тыңдау ережесі өшірілген немесе заң бұл іс үшін тыңдауды көздемейді.
    ru: Правило о заслушивании выключено, или закон не требует его для этого дела.
    en: The policy on hearings is off, or the law requires none in this case.
  fix: {kk: Шешімді бірден қабылдаңыз., ru: Примите решение сразу., en: Decide at once.}
no-refusal-announced:
  title: {kk: Бас тарту туралы алдын ала шешім жоқ, ru: Предварительного решения об отказе нет, en: No refusal has been announced}
  fix:
    kk: Әзірге ештеңе істеудің қажеті жоқ. Алдын ала шешім жаңа ғана жіберілсе, бір минуттан кейін қайталаңыз.
    ru: Пока ничего делать не нужно. Если предварительное решение только что направлено, повторите через минуту.
    en: Nothing needs to be done yet. If the refusal was announced a moment ago, try again in a minute.
hearing-over:
  title: {kk: Тыңдау аяқталды, ru: Заслушивание закончено, en: The hearing is over}
  detail:
    kk: Шешім қабылданып қойды немесе алдын ала шешім күшін жойды.
    ru: Решение уже принято, или предварительное решение больше не действует.
    en: The decision has been made, or the announcement no longer holds.
  fix:
    kk: Іс бетін ашыңыз. Шешіммен келіспесеңіз, оған шағым беруге болады.
    ru: Откройте страницу дела. Если Вы не согласны с решением, его можно обжаловать.
    en: Open the case's page. If you disagree with the decision, you can complain of it.
announcement-replaced:
  title: {kk: Жаңа алдын ала шешім бар, ru: Есть новое предварительное решение, en: There is a new preliminary decision}
  fix:
    kk: Іс бетін ашып, алдымен жаңа шешімді оқыңыз.
    ru: Откройте страницу дела и сначала прочитайте новое решение.
    en: Open the case's page and read the new one first.
delivery-too-early:
  title: {kk: Табыс ету күні тым ерте, ru: День вручения слишком ранний, en: The day of delivery is too early}
  detail:
    kk: "Ең ерте уақыт: {earliest}. Өтініш берушінің мерзімдерін қысқартуға болмайды."
    ru: "Самое раннее время: {earliest}. Сроки заявителя сокращать нельзя."
    en: "The earliest time is {earliest}. The applicant's periods cannot be shortened."
  fix: {kk: Сол күнді немесе одан кейінгі күнді көрсетіңіз., ru: Укажите этот день или более поздний., en: Give that day or a later one.}
delivery-too-late:
  title: {kk: Табыс ету күні тым кеш, ru: День вручения слишком поздний, en: The day of delivery is too late}
  detail:
    kk: "Ол алдын ала шешімнен кейін {days} күннен аспауы керек."
    ru: "Он должен быть не позже чем через {days} дней после предварительного решения."
    en: "It must be at most {days} days after the announcement."
  fix:
    kk: Күнді тексеріңіз. Ол дұрыс болса, алдын ала шешімді қайта жіберіңіз.
    ru: Проверьте дату. Если она верна, направьте предварительное решение заново.
    en: Check the date. If it is right, announce the refusal again.
objection-empty:
  title: {kk: Қарсылық бос, ru: Возражение пустое, en: The objection is empty}
  fix:
    kk: Неге келіспейтініңізді жазыңыз немесе жазғаныңыздың суретін тіркеңіз.
    ru: Напишите, почему Вы не согласны, или приложите фотографию написанного.
    en: Write why you disagree, or attach a photo of what you have written.
hearing-scan-needed:
  title: {kk: Скан тіркелмеген, ru: Не приложен скан, en: No scan is attached}
  fix:
    kk: Өтініш беруші қол қойған қағаздың немесе тыңдау хаттамасының сканын тіркеңіз.
    ru: Приложите скан бумаги, которую подписал заявитель, или протокола заслушивания.
    en: Attach a scan of the paper that the applicant signed, or of the protocol of the hearing.
hearing-scan-not-uploaded:
  title: {kk: Файл табылмады, ru: Файл не найден, en: The file was not found}
  fix: {kk: Файлды осы іске қайта жүктеңіз., ru: Загрузите файл в это дело ещё раз., en: Upload the file to this case again.}
too-many-objections:
  title: {kk: Қарсылықтар тым көп, ru: Возражений слишком много, en: There are too many objections}
  fix:
    kk: Жіберілген қарсылықтардың бәріне жауап беріледі. Қосарыңыз болса, іс бетінде хабарлама жазыңыз.
    ru: На все отправленные возражения ответят. Если хотите что-то добавить, напишите сообщение на странице дела.
    en: Every objection that was sent will be answered. To add something, write a message on the case's page.
correction-being-heard:
  title: {kk: Шешім қайта қаралып жатыр, ru: Решение пересматривается, en: The decision is being reconsidered}
  detail:
    kk: Шешімді бас тартуға түзету ниеті хабарланған, тыңдау әлі аяқталған жоқ.
    ru: Объявлено, что решение намерены исправить на отказ, и заслушивание ещё не закончено.
    en: A correction of the decision to a refusal was announced, and the hearing has not ended.
  fix:
    kk: Шешім қабылдаған лауазымды адам оны түзеткенше күтіңіз. Ол бас тартады немесе қызмет көрсетуді растайды.
    ru: Дождитесь, пока должностное лицо исправит решение. Оно откажет или подтвердит оказание услуги.
    en: Wait until the official who decided has corrected the decision, to a refusal or to a grant again.
