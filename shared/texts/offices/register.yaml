problems:
  too-many-found:
    title: {kk: Мұндай өтініштер тым көп, ru: Таких заявлений слишком много, en: Too many applications match}
    fix:
      kk: Тағы бір сөз, өтініштің нөмірін немесе ЖСН жазыңыз.
      ru: Добавьте ещё одно слово, номер заявления или ИИН.
      en: Add another word, or write the application's number or the IIN.
  too-many-to-export:
    title: {kk: Бір файлға сыймайды, ru: Слишком много строк для одного файла, en: Too many rows for one file}
    detail:
      kk: "Табылған өтініштер саны: {found}. Бір файлға ең көбі {most} жол сыяды."
      ru: "Найдено заявлений: {found}. Наибольшее число строк в файле: {most}."
      en: "{found} applications match, and a file holds at most {most}."
    fix:
      kk: Қысқарақ кезеңді таңдап, журналды бөліп жүктеңіз.
      ru: Выберите период короче и скачайте журнал по частям.
      en: Choose a shorter period and download the register in parts.
  period-reversed:
    title: {kk: Кезеңнің соңы басынан бұрын тұр, ru: Конец периода раньше его начала, en: The period ends before it begins}
    fix: {kk: Екі күнді де тексеріңіз., ru: Проверьте обе даты., en: Check both dates.}
