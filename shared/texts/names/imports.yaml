# The states of a table import.
checking: {kk: Тексерілуде, ru: Проверяется, en: Being checked}
taking: {kk: Мәліметтер алынуда, ru: Сведения загружаются, en: Being imported}
done: {kk: Түгел алынды, ru: Загружена полностью, en: Imported completely}
refused: {kk: "Қатесі бар, ештеңе алынбады", ru: "В ней ошибки, ничего не взято", en: "It has mistakes, so nothing was imported"}
broken-off: {kk: "Үзіліп қалды, файлды қайта жіберіңіз", ru: "Прервалась, отправьте файл снова", en: "Interrupted: send the file again"}
