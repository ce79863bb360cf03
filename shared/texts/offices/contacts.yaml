problems:
  unknown-office:
    title: {kk: "Мұндай мекеме жоқ", ru: "Такого учреждения нет", en: "There is no such office"}
    detail:
      kk: Жарияланған актілердің ешқайсысында осы коды бар мекеме аталмаған.
      ru: Ни один опубликованный акт не называет учреждение с этим кодом.
      en: No published act names an office with this code.
    fix: {kk: "Мекемені тізімнен таңдаңыз.", ru: "Выберите учреждение из списка.", en: "Choose the office from the list."}
  text-in-one-language-required:
    title: {kk: "Кемінде бір тілде толтырыңыз", ru: "Заполните хотя бы на одном языке", en: "Fill this in at least one language"}
    detail: {kk: "Мәтін үш тілде де бос.", ru: "Текст пуст на всех трёх языках.", en: "The text is empty in all three languages."}
    fix:
      kk: Бос қалған тілдерде сол мәтін көрсетіледі.
      ru: На остальных языках будет показан тот же текст.
      en: The other languages will show the same text.
  service-of-another-office:
    title: {kk: "Мекеме бұл қызметті көрсетпейді", ru: "Учреждение не оказывает эту услугу", en: "The office does not provide this service"}
    detail: {kk: "Оның қызметтері: {known}.", ru: "Его услуги: {known}.", en: "Its services: {known}."}
    fix:
      kk: Қызметті кім ала алатынын тек осы қызметтер үшін жазыңыз.
      ru: Опишите, кто может получить услугу, только для этих услуг.
      en: Describe who qualifies only for these services.
