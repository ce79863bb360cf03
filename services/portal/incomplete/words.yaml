# Packages that were turned away as incomplete.
incomplete-title: {kk: "Толық емес топтамалар", ru: "Неполные пакеты", en: "Incomplete packages"}
incomplete-about: {kk: "Бұл топтамалар қабылданбаған. Олар өтінімдер журналы мен есептерге кірмейді.", ru: "Эти пакеты не приняты. В журнал заявлений и в отчёты они не входят.", en: "These packages were not accepted. They count in neither the register nor the reports."}
incomplete-find: {kk: "Өтініш берушінің ЖСН немесе БСН", ru: "ИИН или БИН заявителя", en: "The applicant's IIN or BIN"}
incomplete-wrong-number: {kk: "Мұндай ЖСН не БСН болмайды. 12 цифрды тексеріңіз.", ru: "Такого ИИН или БИН не бывает. Проверьте все 12 цифр.", en: "This is not a valid IIN or BIN. Check all 12 digits."}
incomplete-none: {kk: "Жазба жоқ.", ru: "Записей нет.", en: "There are no records."}
incomplete-one: {kk: "Құжаттар топтамасы толық емес", ru: "Пакет документов неполный", en: "The package is incomplete"}
incomplete-not-registered: {kk: "Өтінім тіркелген жоқ. Құжаттарды толықтырып, қайта жүгінуге болады.", ru: "Заявка не зарегистрирована. Можно обратиться снова с полным пакетом.", en: "No application was registered. It can be handed in again with all documents."}
incomplete-missing: {kk: "Жетіспейтін құжаттар", ru: "Чего не хватает", en: "What is missing"}
incomplete-when: {kk: "Жүгінген уақыты", ru: "Время обращения", en: "Handed in"}
incomplete-paper: {kk: "кеңседе", ru: "в канцелярии", en: "at the counter"}
incomplete-portal: {kk: "порталда", ru: "на портале", en: "online"}
incomplete-print: {kk: "Тізімді басып шығару", ru: "Распечатать перечень", en: "Print the list"}
incomplete-go-on: {kk: "Өтінімге оралу", ru: "Вернуться к заявке", en: "Return to the application"}
incomplete-own: {kk: "Жетіспейтін құжаттар тізімдері", ru: "Перечни недостающих документов", en: "Lists of missing documents"}
incomplete-turn-away: {kk: "Топтама толық емес", ru: "Пакет неполный", en: "The package is incomplete"}
incomplete-outside-call: {kk: "Жүгінген кезде қабылдау ашық болған жоқ. Өтінімді тек жарияланған қабылдау кезінде тапсыруға болады.", ru: "В момент обращения приём не был открыт. Подать заявку можно только во время объявленного приёма.", en: "No call was open at that time. Applications are accepted only during an announced call."}
