commands:
  undo-reduction:
    title: {kk: "Азайтудың күшін жою", ru: "Отменить уменьшение", en: "Undo the reduction"}
    effect:
      kk: Азайту өзгерткен жауаптар мен сомалар қалпына келеді, басқа өзгерістер сақталады. Одан туған берешек жойылады, кем төленгені төленуге тиіс болады.
      ru: Ответы и суммы, изменённые уменьшением, восстановятся, другие изменения сохранятся. Возникший из-за него долг снимется, а недоплата станет причитаться.
      en: The answers and sums that the reduction changed come back, and other changes stay. Its debt goes, and what was underpaid becomes due.
    done: {kk: "Азайтудың күші жойылды", ru: "Уменьшение отменено", en: "The reduction is undone"}
    fields:
      reduction: {title: {kk: "Азайту", ru: "Уменьшение", en: "The reduction"}}
      restored: {title: {kk: "Күші жойылғаннан кейінгі төлемдер", ru: "Выплаты после отмены", en: "The payments afterwards"}}
      left_out:
        title:
          kk: "Басқа отбасында көмек тағайындалғандықтан ескерілмейді. Мұны себептерде түсіндіріңіз"
          ru: "Не учитываются, потому что на них назначена помощь в другой семье. Объясните это в причинах"
          en: "Left out, because another family's grant covers them. Explain that in the reasons"
      reasons: {title: {kk: "Себептері (өтініш беруші оқиды)", ru: "Причины (их прочитает заявитель)", en: "Reasons (the applicant reads them)"}}

problems:
  reduction-awaits-revocation:
    title: {kk: "Шешімнің күшін жою немесе ақшаны қайтару туралы тыңдау жүріп жатыр", ru: "Идёт заслушивание об отмене решения или о возврате денег", en: "A cancellation of the grant or a demand to repay is being heard"}
    fix:
      kk: "Төлемді басшы осы тыңдауды аяқтағаннан кейін азайтуға болады."
      ru: "Уменьшить выплату можно после того, как руководитель завершит это заслушивание."
      en: "A payment can be lowered once the head has ended that hearing."
  no-reduction-to-undo:
    title: {kk: "Бұл азайту күшін жоюды күтіп тұрған жоқ", ru: "Это уменьшение не ожидает отмены", en: "This reduction is not waiting to be undone"}
    fix:
      kk: Оған шағым қанағаттандырылмаған немесе ол енді қолданылмайды. Қатені түзету үшін көмекті қайта есептеңіз.
      ru: Жалоба на него не удовлетворена, или оно уже не действует. Чтобы исправить ошибку, пересчитайте помощь.
      en: No complaint about it was satisfied, or it no longer applies. To correct a mistake, recalculate the benefit.
