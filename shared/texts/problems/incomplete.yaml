no-document-missing:
  title: {kk: Міндетті құжаттардың бәрі қосылған, ru: Все обязательные документы приложены, en: Every required document is attached}
  fix: {kk: "Қалған бөлімдерді толтырып, өтінімді тапсырыңыз.", ru: Заполните остальные разделы и подайте заявку., en: Fill in the other sections and file the application.}
