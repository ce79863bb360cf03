commands:
  ask-question:
    evidence: [agency-answers]
    title: {kk: "Жүйе арқылы сұрату", ru: "Запросить через систему", en: "Request through the system"}
    effect:
      kk: Орган өтініш берушінің аты-жөні мен ЖСН/БСН-ін алады. Жауап іс бетінде шығады. Мерзімдер тоқтамайды.
      ru: Орган получит имя и ИИН/БИН заявителя. Ответ появится на странице дела. Сроки не останавливаются.
      en: The agency gets the applicant's name and IIN or BIN. Its answer appears on the case's page. Time limits keep running.
    done: {kk: "Сұрау жіберілді", ru: "Запрос направлен", en: "The question is sent"}
    fields:
      question: {title: {kk: "Сұрақ", ru: "Вопрос", en: "Question"}}

fields:
  fee:
    title: {kk: "Өтініш бергенге дейін төленетін қызмет ақысы", ru: "Плата за услугу, вносится до подачи заявления", en: "Fee, to be paid before filing"}
    format: money
  fee_state: {title: {kk: "Қызмет ақысының төленуі", ru: "Оплата услуги", en: "Payment of the fee"}}

problems:
  question-does-not-apply:
    title: {kk: "Бұл сұрақ осы өтінішке қатысты емес", ru: "Этот вопрос не относится к данному заявлению", en: "This question does not apply to this application"}
    fix:
      kk: "Осындай өтініш берушіге және осы қызметке сай сұрақты таңдаңыз."
      ru: "Выберите вопрос, который подходит для такого заявителя и этой услуги."
      en: "Choose a question that fits this kind of applicant and this service."
  no-agency-answers-question:
    title: {kk: "Осы қызмет бойынша бұл сұраққа жауап беретін орган қосылмаған", ru: "Не подключён орган, который отвечает на этот вопрос по данной услуге", en: "No agency answers this question for this service"}
    fix:
      kk: "Мәліметті құжаттар бойынша тексеріңіз немесе оператордан органды қосуды сұраңыз."
      ru: "Проверьте сведения по документам или попросите оператора подключить орган."
      en: "Check the documents instead, or ask the operator to connect an agency."
  unknown-question:
    title: {kk: "Мұндай сұрау жоқ", ru: "Такого запроса нет", en: "There is no such question"}
    fix:
      kk: "Жауапты сұрау туралы оқиғада көрсетілген мекенжайға жіберіңіз."
      ru: "Отправьте ответ по адресу, который указан в событии о запросе."
      en: "Post the answer to the path that the question's event names."
  question-is-for-other-agencies:
    title: {kk: "Бұл сұраққа басқа органдар жауап береді", ru: "На этот вопрос отвечают другие органы", en: "Other agencies answer this question"}
    fix:
      kk: "Оператордан осы сұрақты органыңыздың сұрақтарына қосуды сұраңыз."
      ru: "Попросите оператора добавить его в список вопросов вашего органа."
      en: "Ask the operator to add it to the questions of your agency."
  question-already-answered:
    title: {kk: "Бұл сұрауға бұрын басқа жауап бергенсіз", ru: "На этот запрос вы уже дали другой ответ", en: "You have already given a different answer to this question"}
    fix:
      kk: "Жауап өзгерген болса, орындаушыдан сұрауды қайта жіберуді сұраңыз."
      ru: "Если ответ изменился, попросите исполнителя направить запрос заново."
      en: "If the answer has changed, ask the executor to put the question again."
  question-closed:
    title: {kk: "Іс аяқталды, жауап енді қажет емес", ru: "Дело завершено, ответ больше не нужен", en: "The case has ended and needs no answer"}
    fix:
      kk: "Келесі оқиғаға өтіңіз."
      ru: "Переходите к следующему событию."
      en: "Go on to the next event."
