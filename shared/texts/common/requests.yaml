problems:
  refused:
    title: {kk: "Бұл әрекетке жол берілмейді", ru: "Это действие не допускается", en: "This isn't allowed"}
    fix:
      kk: "Істің барысын қарап, қазір кезегі келген қадамды орындаңыз."
      ru: "Посмотрите ход дела и выполните шаг, очередь которого наступила."
      en: "Look at the case and carry out the step whose turn it is."
  not-found:
    title:
      kk: Мұндай жазба табылмады
      ru: Такая запись не найдена
      en: There is no such record
    fix:
      kk: Нөмірді немесе сілтемені тексеріңіз; жазбаны көруге құқығыңыз болмауы да мүмкін.
      ru: Проверьте номер или ссылку; возможно также, что у вас нет права видеть эту запись.
      en: Check the number or the link; it may also be that you have no right to see this record.
  forbidden:
    title:
      kk: Бұл әрекетке құқығыңыз жоқ
      ru: У вас нет права на это действие
      en: You have no right to do this
    fix:
      kk: Қажетті рөлі бар есептік жазбамен кіріңіз немесе операторға хабарласыңыз.
      ru: Войдите под учётной записью с нужной ролью или обратитесь к оператору.
      en: Log in with an account that has the role needed, or ask the operator.
  unauthenticated:
    title:
      kk: Сіз жүйеге кірмегенсіз
      ru: Вы не вошли в систему
      en: You aren't logged in
    fix:
      kk: ЖСН немесе БСН мен құпиясөз арқылы жүйеге кіріңіз. Бағдарлама сұрауға қол жеткізу токенін қосуы керек.
      ru: Войдите в систему по ИИН или БИН и паролю. Программа должна передать в запросе токен доступа.
      en: Log in with your IIN or BIN and your password. A program must send its access token.
  stale:
    title:
      kk: "Жазба сіз оқығаннан кейін өзгерді"
      ru: "Запись изменилась после того, как вы её прочли"
      en: "The record has changed since you opened it"
    detail: {kk: "Қазіргі нұсқасы: {current}.", ru: "Текущая версия: {current}.", en: "Its version is now {current}."}
    fix:
      kk: "Бетті жаңартып, өзгерістерді қараңыз, содан кейін шешіміңізді қайта беріңіз."
      ru: "Обновите страницу, посмотрите, что изменилось, и примите решение заново."
      en: "Reload the page, check what has changed, and decide again."
  bad-version:
    title:
      kk: If-Match тақырыбында нұсқа жоқ
      ru: В заголовке If-Match нет версии
      en: The If-Match header does not contain a version
    fix:
      kk: ETag тақырыбындағы мәнді тырнақшасымен бірге қайтарыңыз, мысалы "7", немесе If-Match тақырыбын жібермеңіз.
      ru: Верните значение заголовка ETag вместе с кавычками, например "7", или не передавайте If-Match.
      en: Send back the value of the ETag header with its quotes, such as "7", or leave If-Match out.
  not-to-be-tried:
    title:
      kk: Бұл әрекетті сынап көруге болмайды
      ru: Это действие нельзя выполнить на пробу
      en: This request does not support a dry run
    fix:
      kk: Сұрауды Reglament-Trial тақырыбынсыз жіберіңіз, сонда ол шынымен орындалады.
      ru: Отправьте запрос без заголовка Reglament-Trial, тогда действие будет выполнено на самом деле.
      en: Send the request without the Reglament-Trial header to carry it out.
  route-cannot-be-batched:
    title:
      kk: Бұл мекенжайды басқалармен бірге оқуға болмайды
      ru: Этот адрес нельзя прочитать вместе с другими
      en: This address cannot be read in a batch
    fix:
      kk: Оны жеке сұраумен жіберіңіз. Топтамада осы сервистің деректері ғана оқылады, ал файлдар мен басқа топтамалар оқылмайды.
      ru: Отправьте его отдельным запросом. В пакете читаются только данные этого сервиса, но не файлы и не другие пакеты.
      en: Request it alone. A batch reads only this service's data, and no file or other batch.
  key-needed:
    title:
      kk: Пәрменнің Idempotency-Key кілті жоқ
      ru: У команды нет ключа Idempotency-Key
      en: The command has no Idempotency-Key
    fix:
      kk: Әр жаңа пәрменге Idempotency-Key тақырыбында жаңа UUID беріңіз және қайталағанда соны өзгертпеңіз (бос орынсыз 1-200 латын таңбасы).
      ru: Передавайте с каждой новой командой новый UUID в заголовке Idempotency-Key и не меняйте его при повторе (от 1 до 200 латинских знаков без пробелов).
      en: Send a new UUID in the Idempotency-Key header with each new command and the same one when you repeat it (1 to 200 ASCII characters, no spaces).
  not-sent-before:
    title:
      kk: Бұл сұрау бұрын орындалмаған
      ru: Этот запрос раньше не выполнялся
      en: This request has not been carried out before
    fix:
      kk: Оны орындау үшін сұрауды Reglament-Only-Repeat тақырыбынсыз жіберіңіз.
      ru: Чтобы выполнить его, отправьте запрос без заголовка Reglament-Only-Repeat.
      en: Send the request without the Reglament-Only-Repeat header to carry it out.
  key-reused:
    title:
      kk: Бұл Idempotency-Key басқа мазмұнмен қолданылған
      ru: Этот Idempotency-Key уже использован с другим содержанием
      en: This Idempotency-Key was used with another body
    fix:
      kk: Жаңа пәрмен үшін жаңа кілт жасаңыз; ескісін қайталағанда мазмұнын өзгертпеңіз.
      ru: Для новой команды создайте новый ключ; повторяя прежнюю, не меняйте её содержания.
      en: Make a new key for a new command; when you repeat the old one, leave its body unchanged.
  not-open-yet:
    title: {kk: "Бұл қадамға қажет мәліметтер әлі жолда", ru: "Сведения для этого шага ещё в пути", en: "The data for this step has not arrived yet"}
    fix: {kk: "Бірнеше секундтан кейін қайталаңыз.", ru: "Повторите через несколько секунд.", en: "Try again in a few seconds."}
  too-large:
    title: {kk: "Жіберілген мәлімет тым үлкен", ru: "Отправлено слишком много данных", en: "The request is too large"}
    detail: {kk: "Ең үлкен көлем: {megabytes} МБ.", ru: "Наибольший объём: {megabytes} МБ.", en: "At most {megabytes} MB can be sent."}
    fix:
      kk: "Мәтінді қысқартыңыз немесе файлды кішірейтіңіз. Кестені бірнеше файлға бөліңіз. Құжатты төменірек сапамен сканерлеуге немесе беттерін бөлек файлдармен тіркеуге болады."
      ru: "Сократите текст или уменьшите файл. Таблицу разделите на несколько файлов. Документ можно отсканировать с меньшим качеством или приложить его страницы отдельными файлами."
      en: "Shorten the text or make the file smaller. Split a table into several files. You can scan a document at a lower quality, or attach its pages as separate files."
  nested-too-deeply:
    title: {kk: "Мәліметтер бір-біріне тым терең салынған", ru: "Слишком глубокая вложенность данных", en: "The data is nested too deeply"}
    detail: {kk: "Ең көбі {levels} деңгей болуы мүмкін.", ru: "Наибольшее число уровней: {levels}.", en: "At most {levels} levels are allowed."}
    fix:
      kk: "Артық деңгейлерді алып тастаңыз."
      ru: "Уберите лишние уровни."
      en: "Remove the extra levels."
  invalid-input:
    title: {kk: "Кейбір жерлері дұрыс толтырылмаған", ru: "Не всё заполнено верно", en: "Something isn't filled in correctly"}
    fix: {kk: "Белгіленген жерлерді түзетіңіз.", ru: "Исправьте отмеченные места.", en: "Correct the marked fields."}
  malformed:
    title:
      kk: Сұрауды оқу мүмкін болмады
      ru: Запрос не удалось прочесть
      en: The request can't be read
    fix:
      kk: Мазмұны Content-Type тақырыбында көрсетілген пішімге сәйкес келетінін тексеріңіз.
      ru: Проверьте, что содержание соответствует формату, указанному в Content-Type.
      en: Check that the body is what its Content-Type says.
  other-media-type:
    title:
      kk: Мазмұн басқа пішімде келді
      ru: Содержание пришло в другом формате
      en: The request body has the wrong media type
    detail:
      kk: "Күтілетін пішім: {expected}."
      ru: "Ожидается формат: {expected}."
      en: "Expected: {expected}."
    fix:
      kk: Мазмұнды осы пішімде жіберіп, пішімді сұраудың тақырыбында көрсетіңіз.
      ru: Отправьте содержание в этом формате и назовите формат в заголовке запроса.
      en: Send the body in this type, and name the type in the Content-Type header.
  upgrade-needed:
    title:
      kk: Бұл мекенжай тек WebSocket арқылы жауап береді
      ru: Этот адрес отвечает только по WebSocket
      en: This address accepts only WebSocket connections
    fix:
      kk: Осы мекенжаймен WebSocket байланысын ашыңыз.
      ru: Откройте соединение WebSocket с этим адресом.
      en: Open a WebSocket to it.
  bad-cursor:
    title:
      kk: Бет көрсеткіші танылмады
      ru: Указатель страницы не распознан
      en: The page cursor isn't recognised
    fix:
      kk: Алдыңғы беттің next мәнін өзгертпей беріңіз немесе бірінші беттен бастаңыз.
      ru: Передайте значение next предыдущей страницы без изменений или начните с первой страницы.
      en: Send the next value of the previous page unchanged, or start from the first page.
  unknown-route:
    title:
      kk: Мұндай мекенжай жоқ
      ru: Такого адреса нет
      en: There is no such address
    fix:
      kk: Мекенжайды сервистің OpenAPI сипаттамасымен салыстырыңыз.
      ru: Сверьте адрес с описанием OpenAPI этого сервиса.
      en: Compare the address with the service's OpenAPI description.
  method-not-allowed:
    title:
      kk: Бұл мекенжай мұндай әдісті қабылдамайды
      ru: Этот адрес не принимает такой метод
      en: This address doesn't support that method
    fix:
      kk: Allow тақырыбында көрсетілген әдістердің бірін қолданыңыз.
      ru: Используйте один из методов, указанных в заголовке Allow.
      en: Use one of the methods in the Allow header.
  too-many-requests:
    title: {kk: "Әрекеттер тым жиі қайталанып жатыр", ru: "Слишком много попыток подряд", en: "Too many attempts in a row"}
    fix:
      kk: "Бес минут күтіп, қайталаңыз. Әрекет өте көп болса, ұзағырақ күтуге тура келеді."
      ru: "Подождите пять минут и повторите. Если попыток было очень много, ждать придётся дольше."
      en: "Wait five minutes, then try again. After very many attempts, the wait is longer."
  overloaded:
    title: {kk: "Қазір жүйеде адам тым көп", ru: "Сейчас в системе слишком много людей", en: "The system is very busy just now"}
    fix:
      kk: "Ештеңе басталған жоқ. Бірнеше секундтан кейін қайталаңыз."
      ru: "Ничего не было начато. Повторите через несколько секунд."
      en: "Nothing was done. Try again in a few seconds."
  restored-behind:
    title:
      kk: "Жүйенің бұл бөлігі сақтық көшірмеден қалпына келтіріліп жатыр"
      ru: "Эта часть системы восстанавливается из резервной копии"
      en: "This part of the system is being restored from a backup"
    detail: {kk: "Жетіспейтін жазбалар саны: {facts}.", ru: "Недостаёт записей: {facts}.", en: "Records that are still missing: {facts}."}
    fix:
      kk: "Операторға хабарлаңыз; қалпына келтірілгенше мұнда ештеңе өзгертілмейді."
      ru: "Сообщите оператору; до окончания восстановления здесь ничего нельзя изменить."
      en: "Tell the operator. Nothing can be changed here until the restore is complete."
  internal-error:
    title: {kk: "Жүйеде күтпеген қате болды", ru: "В системе произошла непредвиденная ошибка", en: "An unexpected error occurred on our side"}
    detail:
      kk: "Операторға айтатын белгі: {correlation}."
      ru: "Обозначение для оператора: {correlation}."
      en: "Reference for the operator: {correlation}."
    fix:
      kk: "Қайталап көріңіз: әрекет екі рет орындалмайды. Қате қайталанса, операторға осы белгіні айтыңыз."
      ru: "Попробуйте ещё раз: дважды действие не выполнится. Если ошибка повторится, назовите оператору это обозначение."
      en: "Try again: it won't be done twice. If it fails again, give the operator this reference."
  unavailable:
    title: {kk: "Жүйе уақытша қолжетімсіз", ru: "Система временно недоступна", en: "The system is unavailable for the moment"}
    fix:
      kk: "Бірнеше секундтан кейін қайталаңыз: әрекет екі рет орындалмайды."
      ru: "Повторите через несколько секунд: дважды действие не выполнится."
      en: "Try again in a few seconds: it won't be done twice."
  disk-full:
    title: {kk: "Сервердің дискісінде орын қалмады", ru: "На диске сервера не осталось места", en: "The server's disk is full"}
    fix:
      kk: "Операторға хабарлаңыз. Ол орын босатқан соң қайталаңыз: әрекет екі рет орындалмайды."
      ru: "Сообщите оператору. Когда он освободит место, повторите: дважды действие не выполнится."
      en: "Tell the operator. Try again when there is room: it won't be done twice."
  bad-after:
    title: {kk: after параметрі жарамсыз, ru: Неверный параметр after, en: The parameter “after” is invalid}
    fix:
      kk: Әрекетке берілген жауаптағы after мәнін өзгертпей жіберіңіз.
      ru: Передайте значение after из ответа на команду без изменений.
      en: Send the value of “after” from a command's response unchanged.
  unknown-view:
    title: {kk: "Мұндай оқу үлгісі жоқ", ru: "Такой модели чтения нет", en: "There is no such read model"}
    detail: {kk: "Барлары: {known}.", ru: "Есть: {known}.", en: "Available: {known}."}
    fix: {kk: "Осылардың бірін атаңыз.", ru: "Назовите одну из них.", en: "Name one of them."}
  case-depends-on-dead-letter:
    title: {kk: "Бұл оқиға іске қажет, сондықтан одан бас тартуға болмайды", ru: "От этого события нельзя отказаться: оно нужно делу", en: "This event cannot be discarded, because a case needs it"}
    fix:
      kk: Қатенің себебін жойып, өңдеуді қайталаңыз.
      ru: Устраните причину ошибки и повторите обработку.
      en: Fix the cause of the error, and retry the event.
  still-unfit:
    title: {kk: Жазба журналға әлі енгізілмейді, ru: Запись по-прежнему нельзя внести в журнал, en: The record still can't be saved to the event store}
    detail: {kk: "Себебі: {reason}.", ru: "Причина: {reason}.", en: "The reason is: {reason}."}
    fix:
      kk: Себебін жойып, қайталаңыз; жазба ешқашан жарамаса, одан бас тартыңыз.
      ru: Устраните причину и повторите; если запись никогда не подойдёт, откажитесь от неё.
      en: Fix the cause and try again. Discard the record if it can never be saved.
