case-file-download: {kk: "Бүкіл істі жүктеп алу", ru: "Скачать всё дело", en: "Download the whole file"}
case-file-how:
  kk: Барлық құжаттар мен скандар тізімдемесімен бір ZIP мұрағатында.
  ru: Все документы и сканы с описью в одном архиве ZIP.
  en: All documents and scans, with an index, in one ZIP archive.
case-file-index: {kk: "Тізімдеме", ru: "Опись", en: "Index"}
case-file-title: {kk: "№ {0} істің материалдары", ru: "Материалы дела № {0}", en: "The file of case no. {0}"}
case-file-unpack:
  kk: Сілтемелер мұрағатты ашып шығарғаннан кейін жұмыс істейді. Қағаз түрінде ғана тапсырылған құжаттар мекемеде сақталады.
  ru: Ссылки работают, если распаковать архив. Документы, сданные только на бумаге, хранятся в учреждении.
  en: The links work once the archive is unpacked. Documents that were handed in only on paper are kept at the office.
case-file-missing:
  kk: мұрағатқа кірмеді, мекемеден сұраңыз
  ru: в архив не вошёл, запросите в учреждении
  en: is not in the archive; ask the office for it
case-file-cancelled: {kk: "{0}, күші жойылған", ru: "{0}, решение отменено", en: "{0}, cancelled"}
case-file-decision-cancelled:
  kk: "Осы істегі шешімнің күші {0} күні жойылды. Өтінім № {1} істе қайта қаралады, оның мұрағаты бөлек."
  ru: "Решение по этому делу отменено {0}. Заявка перенесена в дело № {1}, у которого свой архив."
  en: "The decision in this case was cancelled on {0}. The application went on as case {1}, which has its own archive."
