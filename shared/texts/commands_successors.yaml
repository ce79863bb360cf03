commands:
  cancel-refusal:
    title: {kk: "Бас тартудың күшін жою", ru: "Отменить отказ", en: "Cancel the refusal"}
    effect:
      kk: Бұл іс аяқталған күйінде қалады. Өтінім сол құжаттармен жаңа нөмірмен тіркеліп, қайта қаралады; мерзімдер бүгіннен басталады. Өтініш берушіге хабарланады. Мұны кері қайтаруға болмайды.
      ru: Это дело останется завершённым. Заявка с теми же документами получит новый номер и будет рассмотрена заново; сроки пойдут с сегодняшнего дня. Заявителю сообщат об этом. Вернуть отказ нельзя.
      en: This case stays ended. The application gets a new number with the same documents and is considered again; the time limits start today. The applicant is told. This cannot be undone.
    fields:
      reason: {title: {kk: "Неліктен күші жойылады (өтініш беруші оқиды)", ru: "Почему отказ отменяется (это прочтёт заявитель)", en: "Why the refusal is cancelled (the applicant reads this)"}}
fields:
  granted_before: {title: {kk: "Шағымға дейін тағайындалғаны (азайтуға болмайды), теңге", ru: "Назначено до жалобы (меньше нельзя), тенге", en: "Granted before the complaint (the least allowed), tenge"}, format: money}
