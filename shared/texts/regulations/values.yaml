problems:
  act-not-amendable:
    title: {kk: "Бұл актіні осы жерден өзгертуге болмайды", ru: "Этот акт здесь изменить нельзя", en: "This act cannot be amended here"}
    detail: {kk: "Ол бағдарламамен бірге келген немесе қалтадан оқылады.", ru: "Он поставляется с программой или читается из папки.", en: "It comes with the program, or is read from a folder."}
    fix: {kk: "Оны өз өңіріңізге енгізіп, өз актіңізді өзгертіңіз.", ru: "Введите его в своём регионе и меняйте собственный акт.", en: "Introduce it in your region, and amend your own act."}
  value-not-in-procedure:
    title: {kk: "Бұл қызметте мұндай мән жоқ", ru: "У этой услуги нет такого значения", en: "This service has no such value"}
    fix: {kk: "Оны алып тастаңыз. Қадамдар актінің файлдарында ғана өзгертіледі.", ru: "Уберите его. Шаги меняются только в файлах акта.", en: "Leave it out. Steps can be changed only in the act's files."}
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
  invalid-multiple:
    title: {kk: Мұнда АЕК саны жазылады, ru: Здесь ожидается число МРП, en: A number of MCI is expected here}
    fix: {kk: "Цифрмен жазыңыз, мысалы 20 немесе 21,5.", ru: "Напишите цифрами, например 20 или 21,5.", en: "Write it in digits, such as 20 or 21.5."}
  ambiguous-multiple:
    title: {kk: "Бұл бөлшек пе, әлде мыңдық па, түсініксіз", ru: "Непонятно, дробь это или тысячи", en: "This may be a fraction or thousands"}
    fix: {kk: "1,5 немесе 1500 деп жазыңыз.", ru: "Пишите так: 1,5 или 1500.", en: "Write it like 1.5 or 1500."}
  invalid-paragraph:
    title: {kk: "Бұл тармақтың нөміріне ұқсамайды", ru: "Это не похоже на номер пункта", en: "This is not the number of a paragraph"}
    fix: {kk: "9 немесе 9.6 деп жазыңыз.", ru: "Пишите так: 9 или 9.6.", en: "Write it like 9 or 9.6."}
