problems:
  act-not-amendable:
    title: {kk: "Бұл актіні осы жерден өзгертуге болмайды", ru: "Этот акт здесь изменить нельзя", en: "This act cannot be amended here"}
    detail: {kk: "Ол бағдарламамен бірге келген немесе қалтадан оқылады.", ru: "Он поставляется с программой или читается из папки.", en: "It comes with the program, or is read from a folder."}
    fix: {kk: "Оны өз өңіріңізге енгізіп, өз актіңізді өзгертіңіз.", ru: "Введите его в своём регионе и меняйте собственный акт.", en: "Introduce it in your region, and amend your own act."}
  value-not-in-procedure:
    title: {kk: "Бұл қызметте мұндай мән жоқ", ru: "У этой услуги нет такого значения", en: "This service has no such value"}
    fix: {kk: "Оны алып тастаңыз. Қадамдар актінің файлдарында ғана өзгертіледі.", ru: "Уберите его. Шаги меняются только в файлах акта.", en: "Leave it out. Steps can be changed only in the act's files."}
  invalid-quorum:
    title: {kk: "Мұндай кворум болмайды", ru: "Такой кворум задать нельзя", en: "This quorum cannot be set"}
    fix:
      kk: "Мүшелердің санын емес, үлесін жазыңыз: мысалы, «кемінде» 2/3 немесе «мынадан көп» 1/2. Үштен бір бөліктер тек «кемінде» сөзімен жазылады."
      ru: "Впишите долю членов, а не их число: например, «не менее» 2/3 или «более» 1/2. Трети возможны только с «не менее»."
      en: "Enter a share of the members, not their number: for example, at least 2/3, or more than 1/2. Thirds need “at least”."
  last-criterion-removed:
    title: {kk: "Бірде-бір өлшемшарт қалмады", ru: "Не осталось ни одного критерия", en: "No criterion is left"}
    fix: {kk: "Кемінде біреуін қалдырыңыз немесе өзіңіздікін қосыңыз.", ru: "Оставьте хотя бы один или добавьте свой.", en: "Keep at least one, or add your own."}
  criterion-needs-points:
    title: {kk: "Ең жоғары балл көрсетілмеген", ru: "Не указан наибольший балл", en: "The most points are missing"}
    fix: {kk: "1-ден 100-ге дейінгі бүтін санды жазыңыз.", ru: "Впишите целое число от 1 до 100.", en: "Enter a whole number from 1 to 100."}
  pass-mark-out-of-reach:
    title: {kk: "Өту балына ешкім жете алмайды", ru: "Проходной балл никто не сможет набрать", en: "Nobody could reach the pass mark"}
    fix:
      kk: "Оны азайтыңыз. Комиссияның өлшемшарттары бойынша ең көп балл: {most}."
      ru: "Уменьшите его. Наибольшая сумма баллов по критериям комиссии: {most}."
      en: "Lower it. The commission's criteria give at most {most} points together."
  call-opens-before-act:
    title: {kk: "Қабылдау акт күшіне енгенге дейін басталады", ru: "Приём начинается раньше, чем акт вступит в силу", en: "The call opens before the act is in force"}
    fix: {kk: "Кейінірек күнді таңдаңыз.", ru: "Выберите более поздний день.", en: "Choose a later day."}
  settlements-required:
    title: {kk: "Белгіленген қызметке елді мекендер қажет", ru: "Для отмеченной услуги нужны населённые пункты", en: "A service that you ticked needs settlements"}
    fix: {kk: "Оларды жазыңыз немесе белгіні алып тастаңыз.", ru: "Впишите их или снимите отметку.", en: "Enter them, or untick that service."}
  value-needs-title:
    title: {kk: "Атауы жоқ", ru: "Нет названия", en: "It has no title"}
    fix: {kk: "Атауын актідегідей жазыңыз.", ru: "Впишите название, как в акте.", en: "Enter the title as your act has it."}
  value-needs-one-amount:
    title: {kk: "Бір мөлшер қажет", ru: "Нужен один размер", en: "It needs exactly one amount"}
    fix: {kk: "Оны АЕК-пен немесе теңгемен жазыңыз.", ru: "Укажите его в МРП или в тенге.", en: "Give it either in MCI or in tenge."}
  benefit-needs-day:
    title: {kk: "Көмек қай күнге төленетіні көрсетілмеген", ru: "Не указано, к какому дню выплачивают помощь", en: "The day for which it is paid is missing"}
    fix: {kk: "Күні мен айын көрсетіңіз.", ru: "Укажите день и месяц.", en: "Give the day and the month."}
  last-benefit-removed:
    title: {kk: "Көмектің бірде-бір түрі қалмады", ru: "Не осталось ни одного вида помощи", en: "No kind of help is left"}
    fix: {kk: "Кемінде біреуін қалдырыңыз немесе өзіңіздікін қосыңыз.", ru: "Оставьте хотя бы один или добавьте свой.", en: "Keep at least one, or add your own."}
  last-ground-removed:
    title: {kk: "Бас тартудың бірде-бір негізі қалмады", ru: "Не осталось ни одного основания отказа", en: "No ground for refusal is left"}
    fix: {kk: "Кемінде біреуін қалдырыңыз немесе өзіңіздікін қосыңыз.", ru: "Оставьте хотя бы одно или добавьте своё.", en: "Keep at least one, or add your own."}
  last-settlement-removed:
    title: {kk: "Бірде-бір елді мекен қалмады", ru: "Не осталось ни одного населённого пункта", en: "No settlement is left"}
    fix: {kk: "Кемінде біреуін жазыңыз.", ru: "Впишите хотя бы один.", en: "Enter at least one."}
  document-needed-by-step:
    title: {kk: "Бұл құжатты әкелу – қызметтің жеке қадамы", ru: "Принести этот документ – отдельный шаг услуги", en: "Bringing this document is a step of the service"}
    fix: {kk: "Оны қалдырыңыз немесе актінің файлдарында қадамды алып тастаңыз.", ru: "Оставьте его или уберите шаг в файлах акта.", en: "Keep it, or remove the step in the act's files."}
  limit-reaches-extension:
    title: {kk: "Ұзартылған мерзімнің өзі – {longest}", ru: "Даже продлённый срок – {longest}", en: "Even when extended, this limit is {longest}"}
    fix: {kk: "Сол бірлікпен қысқарақ мерзім жазыңыз немесе ұзартуды актінің файлдарында өзгертіңіз.", ru: "Укажите меньший срок в тех же единицах или измените продление в файлах акта.", en: "Give a shorter limit in the same unit, or change the extension in the act's files."}
  value-contradicts-procedure:
    title: {kk: "Бұлай болмайды: {what}", ru: "Так нельзя: {what}", en: "This is not possible: {what}"}
    fix: {kk: "Мәнді түзетіңіз.", ru: "Исправьте значение.", en: "Correct the value."}
  amendment-outside-act:
    title: {kk: "Бұл күні акт қолданылмайды", ru: "В этот день акт не действует", en: "The act is not in force on that day"}
    fix: {kk: "Акт қолданылатын күнді көрсетіңіз немесе бос қалдырыңыз.", ru: "Укажите день, когда он действует, или оставьте поле пустым.", en: "Give a day on which it is in force, or leave the day out."}
  call-needs-both-times:
    title: {kk: "Қабылдаудың басталуы да, аяқталуы да керек", ru: "Нужны и начало, и окончание приёма", en: "A call needs both its opening and its closing time"}
    fix: {kk: "Екеуін де көрсетіңіз немесе барлық жолды бос қалдырыңыз.", ru: "Укажите оба или оставьте все поля пустыми.", en: "Enter both, or leave all its fields empty."}
  call-needs-closing-hour:
    title: {kk: "Қабылдау аяқталатын күннің уақыты көрсетілмеген", ru: "У дня окончания приёма не указано время", en: "The call's closing day has no time"}
    fix: {kk: "Уақытын қосыңыз, мысалы 2031-02-21T18:00. Әйтпесе қабылдау сол күн басталғанда аяқталар еді.", ru: "Добавьте время, например 2031-02-21T18:00. Иначе приём закончился бы в начале этого дня.", en: "Add the time, as in 2031-02-21T18:00. Otherwise the call would close as that day begins."}
  unit-does-not-fit:
    title: {kk: "Өлшем бірлігі бұл өріске сәйкес келмейді", ru: "Единица измерения не подходит к этому полю", en: "The unit does not fit this field"}
    fix: {kk: "Санды өрістің өз бірлігімен жазыңыз. Теңге, АЕК және басқа бірліктер бір-біріне қайта есептелмейді.", ru: "Напишите число в единицах самого поля. Тенге, МРП и другие единицы друг в друга не пересчитываются.", en: "Write the number in the field's own unit. Tenge, MCI and other units are not converted into each other."}
  invalid-multiple:
    title: {kk: "Мұнда сан күтіледі", ru: "Здесь ожидается число", en: "A number is expected here"}
    fix: {kk: "Цифрмен жазыңыз, мысалы 20 немесе 21,5.", ru: "Напишите цифрами, например 20 или 21,5.", en: "Write it in digits, such as 20 or 21.5."}
  ambiguous-multiple:
    title: {kk: "Бұл бөлшек пе, әлде мыңдық па, түсініксіз", ru: "Непонятно, дробь это или тысячи", en: "This may be a fraction or thousands"}
    fix: {kk: "1,5 немесе 1500 деп жазыңыз.", ru: "Пишите так: 1,5 или 1500.", en: "Write it like 1.5 or 1500."}
  invalid-paragraph:
    title: {kk: "Бұл тармақтың нөміріне ұқсамайды", ru: "Это не похоже на номер пункта", en: "This is not the number of a paragraph"}
    fix: {kk: "9 немесе 9.6 деп жазыңыз.", ru: "Пишите так: 9 или 9.6.", en: "Write it like 9 or 9.6."}
