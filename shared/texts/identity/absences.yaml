problems:
  acts-for-themselves:
    title: {kk: "Ешкім өзіне орынбасар бола алмайды", ru: "Никто не замещает самого себя", en: "An executor cannot be their own deputy"}
    fix: {kk: "Басқа орындаушыны көрсетіңіз.", ru: "Укажите другого исполнителя.", en: "Choose another executor."}
  back-before-away:
    title: {kk: "Қайту күні кету күнінен кейін емес", ru: "День возвращения не позже дня ухода", en: "The day of return must be after the first day of absence"}
    detail: {kk: "Кеткен күні: {since}.", ru: "Отсутствует с: {since}.", en: "Absent from {since}."}
    fix: {kk: "Бірінші жұмыс күнін кейінірек көрсетіңіз.", ru: "Укажите более поздний первый день на месте.", en: "Give a later day of return."}
  away-already:
    title: {kk: "Бұл күндерге болмауы тіркелген", ru: "На эти дни отсутствие уже записано", en: "An absence is recorded for these days"}
    detail: {kk: "Болмайтын кезеңі: {since} – {until}.", ru: "Период отсутствия: {since} – {until}.", en: "Absent: {since} – {until}."}
    fix:
      kk: "Алдымен ол аяқталсын немесе басқа күндерді көрсетіңіз."
      ru: "Сначала завершите его или укажите другие дни."
      en: "End that one first, or give other days."
  not-away:
    title: {kk: "Бұл күні болмауы тіркелмеген", ru: "На этот день отсутствие не записано", en: "No absence is recorded for that day"}
    detail: {kk: "Күні: {day}.", ru: "День: {day}.", en: "Day: {day}."}
    fix: {kk: "Күнін тексеріңіз.", ru: "Проверьте день.", en: "Check the day."}
