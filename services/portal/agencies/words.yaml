# Managing agencies.
agencies: {kk: Сыртқы ұйымдар, ru: Внешние организации, en: Agencies}
agencies-menu: {kk: Ұйымдар, ru: Обмен, en: Agencies}
agencies-how:
  kk: Бағдарламалары осы жүйеге қосылатын ұйымдар — қазынашылық, тізілімдер, порталдар. Әрқайсысы тек құқықтары рұқсат еткенді алады.
  ru: Организации, чьи программы подключаются к этой системе, — казначейство, реестры, порталы. Каждая получает только то, что разрешают её права.
  en: Organisations whose programs connect to this system, such as a treasury, a register or a portal. Each gets only what its rights allow.
agencies-none: {kk: Әзірге бірде-бір ұйым қосылмаған., ru: Пока не подключена ни одна организация., en: No agency is connected yet.}
agencies-ended: {kk: Ажыратылған ұйымдар, ru: Отключённые организации, en: Ended agencies}
agency-add: {kk: Ұйымды қосу, ru: Добавить организацию, en: Add an agency}
agency-change: {kk: Баптауларды өзгерту, ru: Изменить настройки, en: Change the settings}
agency-saved: {kk: Баптаулар сақталды., ru: Настройки сохранены., en: The settings are saved.}
agency-added-at: {kk: Қосылды, ru: Добавлена, en: Added}

agency-name: {kk: Қысқа атауы, ru: Короткое имя, en: Short name}
agency-name-hint:
  kk: Кіші латын әріптері, цифрлар және дефис. Ұйымның бағдарламасы осы атаумен кіреді. Кейін оны өзгертуге болмайды.
  ru: Строчные латинские буквы, цифры и дефисы. Под этим именем входит программа организации. Изменить его потом нельзя.
  en: Lowercase Latin letters, digits and hyphens. The agency's program logs in under this name. It can't be changed later.
agency-title: {kk: Толық атауы, ru: Полное название, en: Title}
agency-title-hint:
  kk: Ұйым өтініш берушінің деректерін оқығанда, өтініш беруші осы атауды көреді.
  ru: Это название увидит заявитель, когда организация прочитает его данные.
  en: An applicant sees this title when the agency reads their data.
agency-ground: {kk: Құқықтық негізі, ru: Правовое основание, en: Legal ground}
agency-ground-hint:
  kk: Ұйым деректерді алатын заң немесе келісім. Оны өтініш беруші де көреді.
  ru: Закон или соглашение, по которому организация получает данные. Заявитель тоже его видит.
  en: The law or agreement under which the agency receives data. Applicants see it too.
agency-rights: {kk: Құқықтары, ru: Права, en: Rights}
agency-rights-hint:
  kk: Құқықтық негіз рұқсат еткенді ғана белгілеңіз.
  ru: Отметьте только то, что позволяет правовое основание.
  en: Choose only what the legal ground allows.
agency-rights-nameless: {kk: Аты-жөнсіз және ЖСН-сіз, ru: Без имён и ИИН, en: Without names or IINs}
agency-rights-personal: {kk: Дербес деректермен, ru: С персональными данными, en: With personal data}
agency-procedures: {kk: Рәсімдер, ru: Процедуры, en: Procedures}
agency-procedures-hint:
  kk: Ұйым тек осы рәсімдердің істерін көреді. Бағалау үшін рәсім қажет емес. Портал бүкіл кабинетті көреді, бірақ тек таңдалған рәсімдерде әрекет етеді.
  ru: Организация видит дела только этих процедур. Для оценок процедуры не нужны. Портал видит весь кабинет, но действует только в выбранных процедурах.
  en: The agency sees the cases of these procedures only. Evaluations need none. A portal sees the whole cabinet but acts only in the chosen procedures.
agency-delivery: {kk: Оқиғаларды жеткізу, ru: Доставка событий, en: Delivery of events}
agency-delivery-how:
  kk: Ұйым оқиғаларды әрқашан өзі сұрап ала алады. Қосымша оларды жіберіп отыруға болады.
  ru: Организация всегда может запрашивать события сама. Дополнительно их можно отправлять ей.
  en: An agency can always fetch its events. They can also be sent to it.
agency-hook: {kk: Вебхук мекенжайы, ru: Адрес вебхука, en: Webhook address}
agency-hook-hint:
  kk: Міндетті емес. Әр оқиға жіберілетін HTTPS мекенжайы.
  ru: Необязательно. Адрес HTTPS, на который отправляется каждое событие.
  en: Optional. The HTTPS address to which each event is posted.
agency-kafka: {kk: Оқиғаларды ұйымның Kafka топигіне жазу, ru: Записывать события в топик Kafka этой организации, en: Write events to the agency's Kafka topic}
agency-kafka-hint:
  kk: Ұйымды сервердегі Kafka баптауларына да енгізу керек.
  ru: Организацию нужно также внести в настройки Kafka на сервере.
  en: The agency also needs an entry in the server's Kafka settings.
agency-topic: {kk: Kafka топигі, ru: Топик Kafka, en: Kafka topic}
agency-for-right: {kk: "«{0}» құқығының баптаулары", ru: "Настройки права «{0}»", en: "Settings for the right “{0}”"}
agency-questions: {kk: Сұрақтар, ru: Вопросы, en: Questions}
agency-questions-hint:
  kk: Ұйым өтініш беруші туралы қандай сұрақтарға жауап береді.
  ru: На какие вопросы о заявителе отвечает организация.
  en: Which questions about an applicant the agency answers.
agency-issuer: {kk: Токен шығарушы, ru: Издатель токенов, en: Issuer}
agency-issuer-hint:
  kk: Портал пайдаланушыларының ID-токендерінде көрсетілген мекенжай, дәл сол күйінде.
  ru: Адрес в точности так, как он указан в ID-токенах пользователей портала.
  en: The address exactly as the ID tokens of the portal's users state it.
agency-audience: {kk: Токен алушы, ru: Получатель токенов, en: Audience}
agency-audience-hint:
  kk: Сол токендер кімге арналған. Әдетте бұл порталдың кіру сервисіндегі идентификаторы.
  ru: Для кого выпущены эти токены. Обычно это идентификатор портала в сервисе входа.
  en: For whom those tokens are issued. Usually it is the portal's client id at its login service.
agency-other_clients: {kk: Порталдың басқа клиенттері, ru: Другие клиенты портала, en: The portal's other clients}
agency-other_clients-hint:
  kk: Токеннің azp өрісінде тұра алатын идентификаторлар, үтір арқылы. Мысалы, мобильді қосымшанікі.
  ru: Идентификаторы через запятую, которые могут стоять в поле azp токена. Например, у мобильного приложения.
  en: The client ids that a token may name in azp, separated by commas. For example, that of a mobile app.
agency-iin_claim: {kk: ЖСН көрсетілген өріс, ru: Поле с ИИН, en: Claim with the IIN}
agency-iin_claim-hint:
  kk: Сол токендерде пайдаланушының ЖСН-і көрсетілген өрістің атауы. Өріс iin деп аталса, бос қалдырыңыз.
  ru: Название поля этих токенов, в котором указан ИИН пользователя. Если поле называется iin, оставьте пустым.
  en: The name of the claim that holds the user's IIN in those tokens. Leave it empty if the claim is called iin.
agency-keys: {kk: Ашық кілттер, ru: Открытые ключи, en: Public keys}
agency-keys-hint:
  kk: Сол токендердің қолтаңбасын тексеретін JWKS файлының мәтінін қойыңыз.
  ru: Вставьте текст файла JWKS, по которому проверяется подпись этих токенов.
  en: Paste the text of the JWKS file that verifies the signatures of those tokens.

agency-right-cases: {kk: Істер, ru: Дела, en: Cases}
agency-right-cases-hint: {kk: Істердің тіркелуі мен нәтижесі, ru: Регистрация и исход дел, en: Registrations and results}
agency-right-terms: {kk: Мерзімдер, ru: Сроки, en: Deadlines}
agency-right-terms-hint: {kk: Орындалған әрекеттер мен бұзылған мерзімдер, ru: Выполненные действия и нарушенные сроки, en: Actions done and deadlines missed}
agency-right-money: {kk: Сомалар, ru: Суммы, en: Sums}
agency-right-money-hint: {kk: Берілген сомалар мен төлемдердің барысы, ru: Назначенные суммы и ход выплат, en: Sums granted and what becomes of payments}
agency-right-people: {kk: Адамдар, ru: Люди, en: People}
agency-right-people-hint: {kk: Іс бойынша адамдардың аты-жөні мен ЖСН-і, ru: Имена и ИИН людей по делу, en: Names and IINs of the people in a case}
agency-right-lookup: {kk: ЖСН бойынша тексеру, ru: Проверка по ИИН, en: Lookup by IIN}
agency-right-lookup-hint: {kk: Адамның көмек алатын-алмайтыны, ru: Получает ли человек помощь, en: Whether a person receives help}
agency-right-pay: {kk: Төлемдер, ru: Платежи, en: Payments}
agency-right-pay-hint: {kk: Алушылары көрсетілген төлем тапсырмалары және олардың орындалуы туралы есеп, ru: Платёжные поручения с получателями и отчёт об их исполнении, en: "Payment orders with their payees, and reporting their outcome"}
agency-right-answers: {kk: Сұрақтарға жауап, ru: Ответы на вопросы, en: Answers}
agency-right-answers-hint: {kk: Орындаушының өтініш беруші туралы сұрақтарына жауап береді, ru: Отвечает на вопросы исполнителя о заявителе, en: Answers an executor's questions about an applicant}
agency-right-evaluations: {kk: Бағалау, ru: Оценки, en: Evaluations}
agency-right-evaluations-hint: {kk: Бекітілген бағалау парақтары, ru: Утверждённые оценочные листы, en: Approved evaluation sheets}
agency-right-portal: {kk: Портал, ru: Портал, en: Portal}
agency-right-portal-hint: {kk: Өтініш берушілер атынан әрекет етеді және олардың кабинетін түгел көреді, ru: Действует от имени заявителей и видит весь их кабинет, en: Acts for applicants and sees their whole cabinet}
agency-right-applications: {kk: Өтініштер, ru: Заявления, en: Applications}
agency-right-applications-hint: {kk: Берілген өтініштер және олардағы дербес деректер, ru: Поданные заявления с персональными данными, en: Filed applications with their personal data}
agency-right-benefits: {kk: Берілген көмек, ru: Назначенная помощь, en: Benefits}
agency-right-benefits-hint: {kk: Кімге не тағайындалғаны, ru: Кому и что назначено, en: Who was given what}

agency-question-alive: {kk: "Адам тірі ме?", ru: "Жив ли человек?", en: "Is the person alive?"}
agency-question-resident: {kk: "Осы жерде тіркелген бе?", ru: "Зарегистрирован ли по месту жительства?", en: "Is the person a registered resident?"}
agency-question-small-business: {kk: "Шағын кәсіпкерлік субъектісі ме?", ru: "Относится ли к малому бизнесу?", en: "Is it a small business?"}
agency-question-tax-arrears: {kk: "Салық берешегі бар ма?", ru: "Есть ли налоговая задолженность?", en: "Are there tax arrears?"}
agency-question-fee-paid: {kk: "Қызмет ақысы төленді ме?", ru: "Оплачена ли услуга?", en: "Is the fee paid?"}

agency-secrets: {kk: Ұйымның құпия кілттері, ru: Секреты организации, en: The agency's secrets}
agency-secrets-how:
  kk: Құпия кілттер тек қазір көрсетіледі. Осы жолдарды ұйымның әзірлеушісіне қауіпсіз арна арқылы беріңіз.
  ru: Секреты показываются только сейчас. Передайте эти строки разработчику организации по защищённому каналу.
  en: The secrets are shown only this once. Give these lines to the agency's developer over a safe channel.
agency-secrets-renewed:
  kk: Бұрынғы кілттер тағы бір тәулік жұмыс істейді.
  ru: Прежние секреты работают ещё сутки.
  en: The former secrets work for another day.
agency-secrets-try:
  kk: "Осы айнымалыларды орнатқан соң, әзірлеуші алғашқы оқиғаларды былай оқиды:"
  ru: "Задав эти переменные, разработчик прочитает первые события так:"
  en: "With these variables set, the developer can read the first events:"
agency-secrets-saved: {kk: Кілттерді сақтадым, ru: Секреты сохранены, en: I have saved the secrets}
agency-secrets-were-shown:
  kk: Құпия кілттер бір рет көрсетілді. Сақтап үлгермесеңіз, оларды жаңартыңыз.
  ru: Секреты уже были показаны. Если вы их не сохранили, обновите их.
  en: The secrets have already been shown. If you didn't save them, renew them.
agency-api-description: {kk: API сипаттамасы, ru: Описание API, en: API description}
agency-renew: {kk: Құпия кілттерді жаңарту, ru: Обновить секреты, en: Renew the secrets}
agency-renew-how:
  kk: Жаңа кілттерді ұйымға беруіңіз керек. Қазіргілері тағы бір тәулік жұмыс істейді. Олар бөгде қолға түссе, екі рет жаңартыңыз — сонда олар бірден күшін жояды.
  ru: Новые секреты нужно будет передать организации. Нынешние проработают ещё сутки. Если они утекли, обновите секреты дважды — тогда они перестанут работать сразу.
  en: You must then give the new secrets to the agency. The present ones work for another day. If they have leaked, renew twice, which stops them at once.
agency-renewed-at: {kk: Кілттер жаңартылды, ru: Секреты обновлены, en: Secrets renewed}
agency-former-secrets: {kk: "Бұрынғыларының мерзімі: {0}", ru: "Прежние работают до {0}", en: "The former ones work until {0}"}

agency-hook-is-paused: {kk: Вебхук тоқтатылған, ru: Вебхук приостановлен, en: Webhook paused}
agency-hook-paused-how:
  kk: "Ұйымның сервері оқиғаларды жібермеуді сұрады (410 жауабы, {0}). Қайта қосқаннан кейін ұйым өткізіп алған оқиғаларының бәрін алады."
  ru: "Сервер организации попросил не присылать события (ответ 410, {0}). После возобновления она получит всё, что пропустила."
  en: "The agency's server asked for no more events (answer 410, {0}). Once resumed, it gets all that it missed."
agency-resume: {kk: Вебхукты қайта қосу, ru: Возобновить вебхук, en: Resume the webhook}
agency-resumed:
  kk: Оқиғалар қайта жіберілуде. Нәтижесін көру үшін бірнеше секундтан кейін бетті жаңартыңыз.
  ru: События отправляются снова. Чтобы увидеть результат, обновите страницу через несколько секунд.
  en: The events are being sent again. Reload the page in a few seconds to see the result.

agency-delivered-at: {kk: "Соңғы оқиға жеткізілді: {0}", ru: "Последнее событие доставлено: {0}", en: "Last event delivered: {0}"}
agency-nothing-delivered: {kk: Әзірге ештеңе жеткізілген жоқ, ru: Пока ничего не доставлено, en: Nothing delivered yet}
agency-delivery-fails: {kk: Оқиғалар жетпей жатыр, ru: События не доходят, en: Delivery fails}
agency-failing-hook:
  kk: "Вебхук жұмыс істемейді, алғашқы қате: {0}"
  ru: "Вебхук не работает с {0}"
  en: "The webhook has been failing since {0}"
agency-failing-kafka:
  kk: "Kafka-ға жазу жұмыс істемейді, алғашқы қате: {0}"
  ru: "Запись в Kafka не работает с {0}"
  en: "Writing to Kafka has been failing since {0}"
agency-failure-status:
  kk: "Ұйымның сервері {0} қатесімен жауап береді."
  ru: "Сервер организации отвечает ошибкой {0}."
  en: "The agency's server answers with the error {0}."
agency-failure-redirect:
  kk: Ұйымның сервері басқа мекенжайға бағыттайды. Ұйымнан түпкілікті мекенжайды сұрап, соны енгізіңіз.
  ru: Сервер организации перенаправляет на другой адрес. Узнайте у неё окончательный адрес и введите его.
  en: The agency's server redirects to another address. Ask the agency for the final address and enter that.
agency-failure-timeout: {kk: Сервер уақытында жауап бермейді., ru: Сервер не отвечает вовремя., en: The server does not answer in time.}
agency-failure-unreachable: {kk: Серверге қосылу мүмкін емес., ru: Не удаётся подключиться к серверу., en: The server cannot be reached.}
agency-failure-unknown-host: {kk: Мұндай атаулы сервер табылмады., ru: Сервер с таким именем не найден., en: No server with this name is found.}
agency-failure-untrusted-certificate:
  kk: Сервер сертификатының мерзімі өткен, ол басқа атауға берілген немесе оны белгісіз орталық берген.
  ru: Сертификат сервера просрочен, выдан на другое имя или выдан неизвестным центром.
  en: The server's certificate has expired, is for another name, or comes from an unknown authority.
agency-failure-tls-failed:
  kk: Сервермен қорғалған байланыс орнату мүмкін емес.
  ru: Не удаётся установить защищённое соединение с сервером.
  en: An encrypted connection to the server cannot be set up.
agency-failure-client-certificate-required:
  kk: Сервер клиент сертификатын талап етеді, ал Reglament оны ұсына алмайды. Ұйымнан осы мекенжай үшін бұл талапты алып тастауды сұраңыз.
  ru: Сервер требует сертификат клиента, а Reglament не может его предъявить. Попросите организацию снять это требование для этого адреса.
  en: The server requires a client certificate, which Reglament cannot show. Ask the agency to lift that requirement for this address.
agency-failure-connection-closed:
  kk: Сервер жауап бермей, байланысты үзеді.
  ru: Сервер закрывает соединение, не ответив.
  en: The server closes the connection without an answer.
agency-failure-invalid-response: {kk: Сервердің жауабы түсініксіз., ru: Ответ сервера не удаётся разобрать., en: The server's answer cannot be read.}
agency-failure-no-kafka:
  kk: Жүйе бұл серверде Kafka-сыз жұмыс істейді. Оны «reglament stack» пәрменімен немесе Docker-де іске қосыңыз, не бұл ұйым үшін Kafka-ны өшіріңіз.
  ru: Система на этом сервере работает без Kafka. Запустите её командой «reglament stack» или в Docker либо отключите Kafka для этой организации.
  en: This installation runs without Kafka. Start it with “reglament stack” or in Docker, or switch Kafka off for this agency.
agency-failure-topic-missing:
  kk: "Топик жоқ немесе оған жазуға рұқсат берілмеген. Сервердегі ұйымдар файлына (REGLAMENT_AGENCIES) осы ұйымды «feed: true» белгісімен қосып, «reglament process topics» пәрменін орындаңыз."
  ru: "Топика нет или запись в него не разрешена. Внесите организацию с пометкой «feed: true» в файл организаций на сервере (REGLAMENT_AGENCIES) и выполните «reglament process topics»."
  en: "The topic does not exist or may not be written. Add the agency with “feed: true” to the server's agencies file (REGLAMENT_AGENCIES), and run “reglament process topics”."
agency-failure-topic-replaced:
  kk: Топик қайта құрылды. Барлық оқиға оған басынан бастап жазылады.
  ru: Топик создан заново. Все события будут записаны в него с самого начала.
  en: The topic was created anew. All events will be written to it again.
agency-failure-kafka-unavailable:
  kk: Kafka жауап бермейді немесе жазбаларды қабылдамайды. Серверде «reglament check» пәрменін орындаңыз.
  ru: Kafka не отвечает или не принимает записи. Выполните на сервере «reglament check».
  en: Kafka does not answer or does not accept records. Run “reglament check” on the server.
agency-failure-other: {kk: "Себебі:", ru: "Причина:", en: "Reason:"}
agency-events-wait:
  kk: Оқиғалар жоғалмайды, кейін ретімен жеткізіледі.
  ru: События не теряются и будут доставлены по порядку.
  en: No event is lost. They will be delivered in order.
agency-retry-at: {kk: "Келесі әрекет: {0}", ru: "Следующая попытка: {0}", en: "Next attempt: {0}"}
agency-retry-now: {kk: Қазір қайталау, ru: Повторить сейчас, en: Retry now}

agency-end: {kk: Ұйымды ажырату, ru: Отключить организацию, en: End its access}
agency-end-how:
  kk: Ұйымның құпия кілттері бірден күшін жояды, оқиғалар жіберілмейді. Берілген токендер ең көбі бес минут жұмыс істейді. Мұны қайтару мүмкін емес, қысқа атауы да қайта берілмейді.
  ru: Секреты организации сразу перестанут работать, события отправляться не будут. Выданные токены проработают не больше пяти минут. Отменить это нельзя, и короткое имя повторно не выдаётся.
  en: The agency's secrets stop working at once, and it gets no more events. Tokens that it already has work for five minutes at most. This can't be undone, and its short name can't be used again.
agency-end-kafka:
  kk: Ұйымды сервердегі Kafka баптауларынан да алып тастаңыз, әйтпесе ол өз топигіндегі бұрынғы оқиғаларды оқи алады.
  ru: Уберите организацию и из настроек Kafka на сервере, иначе она сможет читать прежние события в своём топике.
  en: Also remove the agency from the server's Kafka settings, or it can still read the earlier events in its topic.
agency-ended: {kk: Ұйым ажыратылды., ru: Организация отключена., en: The agency's access is ended.}
agency-is-ended: {kk: Ажыратылған, ru: Отключена, en: Ended}
log-agencies: {kk: Сыртқы ұйымдар, ru: Внешние организации, en: Agencies}

# Questions to agencies, and the fee.
answers-heading: {kk: "Басқа органдардың мәліметтері", ru: "Сведения других органов", en: "Answers of other agencies"}
answers-waiting: {kk: "Жауап күтілуде", ru: "Ждём ответа", en: "Waiting for an answer"}
answers-none: {kk: "Жауап келмеді", ru: "Ответ не получен", en: "No answer came"}
answers-asked: {kk: "Сұрау: {0}", ru: "Запрос: {0}", en: "Asked: {0}"}
answers-as-of: {kk: "{0} жағдай бойынша", ru: "по состоянию на {0}", en: "as of {0}"}
answers-reference: {kk: "№ {0}", ru: "№ {0}", en: "ref. {0}"}
answers-only-inform:
  kk: "Бұл мәліметтер ескеру үшін берілген, шешімді лауазымды адам қабылдайды. Жауап күтілгенде мерзімдер тоқтамайды."
  ru: "Это сведения к рассмотрению, решение принимает должностное лицо. Ожидание ответа сроки не останавливает."
  en: "These answers inform the official, who decides. No time limit waits for them."
fee-heading: {kk: "Қызмет ақысы", ru: "Плата за услугу", en: "Fee"}
fee-paid: {kk: "Төленді", ru: "Оплачено", en: "Paid"}
fee-unpaid: {kk: "Төленбеген", ru: "Не оплачено", en: "Not paid"}
fee-unconfirmed: {kk: "Төлем расталмаған", ru: "Оплата не подтверждена", en: "Payment not confirmed"}
fee-unconfirmed-official:
  kk: "Төлем шлюзі төлемді растаған жоқ. Істі әрі қарай жібермес бұрын түбіртекті тексеріңіз."
  ru: "Платёжный шлюз не подтвердил оплату. Проверьте квитанцию, прежде чем передавать дело дальше."
  en: "The payment gateway has not confirmed the payment. Check the receipt before the case moves on."
fee-unpaid-official:
  kk: "Төлем шлюзі төлемді таппады. Түбіртекті сұратыңыз немесе өтініш беруші төлеген соң сұрауды қайта жіберіңіз."
  ru: "Платёжный шлюз не нашёл оплату. Запросите квитанцию или повторите запрос, когда заявитель оплатит."
  en: "The payment gateway found no payment. Ask for the receipt, or ask the gateway again once the applicant has paid."
fee-unconfirmed-applicant:
  kk: "Төлем туралы растау бізге әлі келген жоқ. Түбіртекті сақтап қойыңыз."
  ru: "Подтверждение оплаты к нам пока не поступило. Сохраните квитанцию."
  en: "We have no confirmation of your payment yet. Please keep the receipt."
fee-unpaid-applicant:
  kk: "Төлем шлюзі төлемді таппады. Қызмет ақысын төлеңіз; төлеп қойған болсаңыз, түбіртекті бізге көрсетіңіз."
  ru: "Платёжный шлюз не нашёл оплату. Оплатите услугу, а если уже оплатили, покажите нам квитанцию."
  en: "The payment gateway found no payment. Please pay the fee or, if you have paid it, show us the receipt."
fee-pay-first:
  kk: "Өтініш бергенге дейін төлеңіз, әйтпесе бас тартылады"
  ru: "Оплатите до подачи заявления, иначе будет отказ"
  en: "Pay before you apply, or the application is refused"
demo-agencies:
  kk: "Орындаушының сұрауларына сыртқы ұйым «Demo register» өзі жауап береді. Өз бағдарламаңызды қосып көру үшін оператор болып кіріп, «Ұйымдар» бөлімінде ұйым қосыңыз."
  ru: "На запросы исполнителя автоматически отвечает внешняя организация «Demo register». Чтобы подключить свою программу, войдите как оператор и добавьте организацию в разделе «Обмен»."
  en: "The agency “Demo register” answers the executor's questions by itself. To try a connector of your own, log in as the operator and add an agency under “Agencies”."
