diagram-legend: {kk: Шартты белгілер, ru: Условные обозначения, en: Legend}
diagram-as-list: {kk: Сызба тізім түрінде, ru: Схема в виде списка, en: The diagram as a list}
diagram-contradictions: {kk: Сызбада белгіленген қайшылықтар, ru: "Противоречия, отмеченные на схеме", en: Contradictions marked in the diagram}
diagram-download: {kk: "Жүктеп алу:", ru: "Скачать:", en: "Download:"}
diagram-see: {kk: Сызбадан қарау, ru: Посмотреть на схеме, en: See it in the diagram}

diagram-of-case: {kk: Іс регламент сызбасында, ru: Дело на схеме регламента, en: The case in the regulation's diagram}
diagram-of-case-how:
  kk: Сызба регламенттің осы іс қаралатын редакциясы бойынша салынған.
  ru: Схема построена по той редакции регламента, по которой ведётся это дело.
  en: The diagram shows the edition of the regulation under which this case runs.
diagram-due-until: {kk: "Мерзімі: {0}", ru: "Срок: до {0}", en: "Due by {0}"}
diagram-due-was: {kk: "Соңғы күні: {0}", ru: "Срок был до {0}", en: "It was due by {0}"}
diagram-due-missed: {kk: "Мерзімі ({0}) бұзылды", ru: "Нарушен срок: {0}", en: "Missed the deadline of {0}"}
diagram-not-begun: {kk: Әлі басталған жоқ, ru: Ещё не начато, en: Not begun yet}
diagram-again: {kk: Қайта орындалады, ru: Выполняется повторно, en: It is being done again}
diagram-paused: {kk: "Мерзім {0} дейін тоқтатыла тұрды", ru: "Срок приостановлен до {0}", en: "The time limit is paused until {0}"}
diagram-cancelled: {kk: "Шешімнің күші {0} жойылды", ru: "Решение отменено {0}", en: "The decision was cancelled on {0}"}

diagram-load: {kk: Істер қай жерде кідіреді, ru: Где задерживаются дела, en: Where cases are held up}
diagram-load-how:
  kk: >-
    Қаралып жатқан әр іс бір рет, ең шұғыл қадамы бойынша есептеледі. Медиана {0} – {1} аралығында аяқталған іс-қимылдар
    бойынша, жұмыс уақытымен, тоқтата тұру кезеңдерінсіз алынған. Кідіріс орны – ең көп іс күтіп тұрған іс-қимыл.
  ru: >-
    Каждое дело в работе учтено один раз, на самом срочном шаге. Медиана взята по действиям, завершённым с {0} по {1}, в рабочем
    времени и без приостановок. Узкое место – действие, которого ждёт больше всего дел.
  en: >-
    Each running case counts once, at its most urgent step. A median covers the actions completed from {0} to {1}, in working
    time and without pauses. The bottleneck is the action at which most cases wait.
diagram-as-table: {kk: Сандар кесте түрінде, ru: Показатели в виде таблицы, en: The numbers as a table}
diagram-action: {kk: Іс-қимыл, ru: Действие, en: Action}
diagram-waiting-heading: {kk: Күтуде, ru: Ждут, en: Waiting}
diagram-bottleneck: {kk: Кідіріс орны, ru: Узкое место, en: Bottleneck}
diagram-waiting: {kk: "{0} іс күтуде", ru: "Ждёт {0} дело|Ждут {0} дела|Ждут {0} дел", en: "{0} case waits|{0} cases wait"}
diagram-no-queue: {kk: Кезек жоқ, ru: Очереди нет, en: No case waits}
diagram-overdue: {kk: "Мерзімі өткені: {0}", ru: "Из них просрочено: {0}", en: "Overdue among them: {0}"}
diagram-median: {kk: "Медиана: {0}", ru: "Медиана: {0}", en: "Median: {0}"}
diagram-median-of: {kk: "{0} іс бойынша", ru: "по {0} делу|по {0} делам|по {0} делам", en: "of {0} case|of {0} cases"}
diagram-minutes: {kk: "{0} мин", ru: "{0} мин", en: "{0} min"}
diagram-hours: {kk: "{0} сағ", ru: "{0} ч", en: "{0} h"}
diagram-days: {kk: "{1} жұмыс күні", ru: "{1} раб. дн.", en: "{1} working day|{1} working days"}

diagram-first-edition:
  kk: Бұл – алғашқы редакция, сондықтан салыстыратын ештеңе жоқ.
  ru: Это первая редакция, поэтому сравнивать её не с чем.
  en: This is the first edition, so there is nothing to compare it with.
diagram-unchanged:
  kk: Рәсім соңғы жарияланған редакциямен бірдей.
  ru: Процедура совпадает с последней опубликованной редакцией.
  en: The procedure is the same as in the last published edition.
diagram-changed:
  kk: "Соңғы жарияланған редакциямен салыстырғанда не өзгереді:"
  ru: "Что изменится по сравнению с последней опубликованной редакцией:"
  en: "What changes since the last published edition:"
diagram-change-added: {kk: Қосылды, ru: Добавлено, en: Added}
diagram-change-changed: {kk: Өзгертілді, ru: Изменено, en: Changed}
diagram-change-removed: {kk: Алынып тасталды, ru: Убрано, en: Removed}
diagram-in-portal: {kk: порталдағы қадам, ru: шаг на портале, en: a step on the portal}
diagram-step-added: {kk: "«{0}» қадамы қосылды", ru: "Добавлен шаг «{0}»", en: "The step “{0}” is added"}
diagram-not-published:
  kk: Бұл мұрағат әлі жарияланған жоқ. Төмендегі сызбаларды қарап шығыңыз. Басталған істер өз редакциясы бойынша жалғасады.
  ru: Этот архив ещё не опубликован. Просмотрите схемы ниже. Начатые дела продолжатся по своей редакции.
  en: This archive is not published yet. Look at the diagrams below. Cases that have begun keep their edition.
diagram-publish-checked: {kk: Осы мұрағатты жариялау, ru: Опубликовать этот архив, en: Publish this archive}
