problems:
  case-under-way:
    title:
      kk: Қазір басқа іс көрсетіліп жатыр
      ru: Сейчас уже показывают другое дело
      en: Another case is being shown just now
    fix:
      kk: Оның аяқталуын күтіңіз немесе оны тоқтатыңыз.
      ru: Дождитесь его конца или остановите его.
      en: Wait until it ends, or stop it.
  filling-under-way:
    title:
      kk: Қазір мекеме істермен толтырылып жатыр
      ru: Сейчас учреждение наполняется делами
      en: The office is being filled with cases
    fix:
      kk: Толтыру аяқталғанша күтіңіз. Оған дейін сағатты жылжытуға да, басқа істі көрсетуге де болмайды.
      ru: Дождитесь конца. До тех пор нельзя ни перевести часы, ни показать другое дело.
      en: Wait until it ends. Until then, the clock cannot be moved and no other case can be shown.
  office-already-filled:
    title:
      kk: Мекемені толтыру істердің басқа санымен басталған
      ru: Учреждение уже наполняли другим числом дел
      en: The office has a filling with another number of cases
    detail:
      kk: "Ондағы істер саны: {cases}."
      ru: "Число дел в том наполнении: {cases}."
      en: That filling has {cases}.
    fix:
      kk: Сол санды көрсетіңіз немесе көрсетілімді жаңа деректер қалтасында іске қосыңыз.
      ru: Укажите то же число или запустите демонстрацию в новой папке данных.
      en: Ask for the same number, or start a demonstration in a new data folder.
