# The e-mail that carries a case's result.
title: {kk: "Мемлекеттік қызмет нәтижесі, № {number}", ru: "Результат государственной услуги, № {number}", en: "The result of your application {number}"}
attached:
  kk: Сұрауыңыз бойынша нәтижені осы хатқа тіркеп жіберіп отырмыз. Файлды өзгертпей сақтаңыз, сонда оның түпнұсқалығын порталда тексеруге болады.
  ru: По вашей просьбе направляем результат во вложении. Сохраните файл без изменений, тогда его подлинность можно проверить на портале.
  en: As you asked, the result is attached. Keep the file unchanged, so that the portal can confirm that it is genuine.
too-large:
  kk: "Нәтиже дайын, бірақ көлемі {megabytes} МБ-тан асатындықтан хатқа тіркелмеді. Оны жеке кабинеттен жүктеп алыңыз немесе кеңседен алыңыз."
  ru: "Результат готов, но он больше {megabytes} МБ и поэтому не вложен в письмо. Скачайте его в личном кабинете или получите в канцелярии."
  en: "The result is ready, but it is larger than {megabytes} MB and is not attached. Download it in your cabinet, or collect it at the office."
