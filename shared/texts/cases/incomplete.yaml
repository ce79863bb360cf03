commands:
  turn-away:
    title: {kk: "Толық емес топтаманы қайтару", ru: "Вернуть неполный пакет", en: "Turn away an incomplete package"}
    effect:
      kk: Өтініш тіркелмейді, мерзім басталмайды. Жүгіну туралы жазба қалады, ал өтініш берушіге жетіспейтін құжаттардың тізімін басып бересіз.
      ru: Заявление не регистрируется, срок не начинается. Останется запись об обращении, а заявителю вы распечатаете перечень недостающих документов.
      en: No application is registered and no time limit starts. The visit is recorded, and you print the list of missing documents for the applicant.
    done: {kk: "Топтаманың қайтарылғаны жазылды", ru: "Возврат пакета записан", en: "The incomplete package is recorded"}
    fields:
      missing: {title: {kk: "Қандай құжаттар жетіспейді", ru: "Каких документов не хватает", en: "Which documents are missing"}}
      note:
        title: {kk: "Түсініктеме", ru: "Пояснение", en: "Note"}
        hint: {kk: "Міндетті емес. Тізімде басылады", ru: "Необязательно. Печатается в перечне", en: "Optional. It is printed on the list"}
  list-missing-documents:
    title: {kk: "Жетіспейтін құжаттар тізімін алу", ru: "Получить перечень недостающих документов", en: "Get the list of missing documents"}
    effect:
      kk: Толық емес топтама қабылданбайды. Сіз жазбаша тізім аласыз, ал көрсетілетін қызметті беруші аты-жөніңізді, ЖСН (БСН) мен осы тізімді көреді. Өтініш тіркелмейді, оны әрі қарай толтыра аласыз.
      ru: Неполный пакет не принимается. Вы получите письменный перечень, а услугодатель увидит ваше имя, ИИН (БИН) и этот перечень. Заявление не регистрируется, его можно заполнять дальше.
      en: An incomplete package is not accepted. You get a written list, and the provider sees your name, your IIN (BIN) and that list. The application is not registered, and you can go on filling it in.
    done: {kk: "Тізім дайын", ru: "Перечень готов", en: "The list is ready"}

problems:
  no-document-missing:
    title: {kk: Міндетті құжаттардың бәрі қосылған, ru: Все обязательные документы приложены, en: Every required document is attached}
    fix: {kk: "Қалған бөлімдерді толтырып, өтінішті тапсырыңыз.", ru: Заполните остальные разделы и подайте заявление., en: Fill in the other sections and file the application.}
