problems:
  unknown-order-line:
    title: {kk: "Төлем тапсырмасында мұндай жол жоқ", ru: "В платёжном поручении нет такой строки", en: "The order has no such line"}
    detail: {kk: "Жол: {line}.", ru: "Строка: {line}.", en: "Line: {line}."}
    fix: {kk: "Тапсырманы оқығанда берілген жол нөмірлерін көрсетіңіз.", ru: "Указывайте номера строк, полученные при чтении поручения.", en: "Use the line numbers that you got when you read the order."}
  order-line-reported-twice:
    title: {kk: "Бір жолға екі түрлі нәтиже көрсетілген", ru: "Для одной строки указаны два разных результата", en: "The report gives two different outcomes for one line"}
    detail: {kk: "Жол: {line}.", ru: "Строка: {line}.", en: "Line: {line}."}
    fix: {kk: "Жолдың соңғы нәтижесін ғана қалдырыңыз.", ru: "Оставьте только последний результат этой строки.", en: "Keep only the line's latest outcome."}
  outcome-date-in-future:
    title: {kk: "Бұл күн әлі келген жоқ", ru: "Этот день ещё не наступил", en: "This day has not come yet"}
    detail: {kk: "Жол: {line}. Бүгін: {today}.", ru: "Строка: {line}. Сегодня: {today}.", en: "Line: {line}. Today is {today}."}
    fix: {kk: "Нәтижені ақша төленгеннен немесе қайтарылғаннан кейін хабарлаңыз.", ru: "Сообщайте результат после того, как деньги выплачены или вернулись.", en: "Report the outcome after the money was paid or came back."}
  outcome-date-too-early:
    title: {kk: "Күн тапсырмадан немесе жолдың алдыңғы нәтижесінен ерте", ru: "День раньше поручения или предыдущего результата строки", en: "The day is before the order or the line's previous outcome"}
    detail: {kk: "Жол: {line}. Ең ерте күн: {earliest}.", ru: "Строка: {line}. Самый ранний день: {earliest}.", en: "Line: {line}. The earliest possible day is {earliest}."}
    fix: {kk: "Күнді тексеріңіз.", ru: "Проверьте день.", en: "Check the day."}
  payment-already-returned:
    title: {kk: "Бұл төлем қайтарылды деп жазылған", ru: "Эта выплата уже записана как возвращённая", en: "This payment is already recorded as returned"}
    detail: {kk: "Жол: {line}.", ru: "Строка: {line}.", en: "Line: {line}."}
    fix: {kk: "Жолды хабарламадан алып тастаңыз. Ақша шынымен жеткен болса, мекемеге дереу хабарлаңыз, әйтпесе ол қайта төленеді.", ru: "Уберите строку из сообщения. Если деньги всё же дошли, сразу сообщите в учреждение, иначе их выплатят повторно.", en: "Leave the line out of the report. If the money did arrive, tell the provider at once, or it will be paid again."}
