unknown-checklist-question:
  title: {kk: Тексеруде мұндай сұрақ жоқ, ru: В проверке нет такого вопроса, en: The check has no such question}
  detail: {kk: "Осы қызметтің сұрақтары: {known}.", ru: "Вопросы этой услуги: {known}.", en: "The questions of this service are: {known}."}
  fix: {kk: Тек осы сұрақтарға жауап беріңіз., ru: Отвечайте только на эти вопросы., en: Answer only these questions.}
