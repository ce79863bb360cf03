help: {kk: "Анықтама", ru: "Справка", en: "Help"}
help-all-guides: {kk: "Барлық нұсқаулық", ru: "Все руководства", en: "All guides"}
help-contents: {kk: "Мазмұны", ru: "Содержание", en: "Contents"}
help-lead:
  kk: Өзіңізге арналған нұсқаулықты немесе бірден керек тақырыпты таңдаңыз.
  ru: Выберите своё руководство или сразу нужную задачу.
  en: Choose your guide, or go straight to a task.
help-languages:
  kk: Нұсқаулықтар тек қазақ және орыс тілдерінде жазылған.
  ru: Руководства есть только на казахском и русском языках.
  en: The guides are in Kazakh and Russian only. They quote the portal's buttons in those languages.
help-unreviewed:
  kk: Нұсқаулықтарды тілдік модель жазған, оларды ана тілі қазақша адам әлі тексерген жоқ.
  ru: Руководства написаны языковой моделью, и носитель языка их ещё не проверял.
  en: A language model wrote them, and no native speaker has reviewed them yet.
