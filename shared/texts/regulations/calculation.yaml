problems:
  calculation-failed:
    title: {kk: Есептеу мүмкін емес, ru: Расчёт невозможен, en: The calculation has no result}
    detail:
      kk: "Формула: {rule}. Себебі: {cause:calculation-faults}."
      ru: "Формула: {rule}. Причина: {cause:calculation-faults}."
      en: "The formula: {rule}. The cause: {cause:calculation-faults}."
    fix:
      kk: Жауаптарды тексеріңіз. Олар дұрыс болса, актідегі формуланы түзету керек.
      ru: Проверьте ответы. Если они верны, нужно исправить формулу в акте.
      en: Check the answers. If they are right, the act's formula needs a correction.
