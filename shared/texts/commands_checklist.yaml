commands: {}
fields:
  checklist: {title: {kk: "Тексеру сұрақтары", ru: "Вопросы проверки", en: "Questions of the check"}}
  checklist_note:
    title: {kk: "Жауаптарға түсініктеме", ru: "Пояснение к ответам", en: "Note on the answers"}
    hint:
      kk: Міндетті емес. Жауаптар мен түсініктемені шешім қабылдаушылар да, өтініш беруші де көреді
      ru: Необязательно. Ответы и пояснение увидят и те, кто принимает решение, и заявитель
      en: Optional. Those who decide the case see the answers and the note, and so does the applicant
values:
  answer-yes: {kk: "Иә", ru: "Да", en: "Yes"}
  answer-no: {kk: "Жоқ", ru: "Нет", en: "No"}
