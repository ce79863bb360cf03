commands:
  record-hand-over:
    section: delivery
    title: {kk: "Тапсыруды жазу", ru: "Записать вручение", en: "Record the hand-over"}
    effect:
      kk: Өтініш берушінің мерзімі осы күннен есептеледі. Ол алудан бас тартса немесе табылмаса да солай.
      ru: Срок заявителя пойдёт с этого дня, даже если он отказался от получения или не найден.
      en: The applicant's time runs from this day, even if they refused the notice or were not found.
    done: {kk: "Тапсыру туралы жазба сақталды", ru: "Запись о вручении сохранена", en: "The record is saved"}
    fields: &hand-over
      notice: {title: {kk: "Хабарлама", ru: "Уведомление", en: "Notice"}}
      way: {title: {kk: "Қалай тапсырылды", ru: "Как вручено", en: "How it was delivered"}}
      "on":
        title: {kk: "Күні", ru: "День", en: "Day"}
        hint: {kk: "Хат үшін – алған күні", ru: "Для письма – день получения", en: "For a letter, the day of its receipt"}
      note:
        title: {kk: "Ескертпе", ru: "Примечание", en: "Note"}
        hint:
          kk: Адам бас тартса немесе табылмаса, не болғанын жазыңыз
          ru: Если человек отказался или не найден, напишите, что произошло
          en: If the person refused or was not found, say what happened
  correct-hand-over:
    section: delivery
    title: {kk: "Тапсыру туралы жазбаны өзгерту", ru: "Изменить запись о вручении", en: "Change the record of the hand-over"}
    effect:
      kk: Өтініш берушінің мерзімі жаңа жазба бойынша есептеледі.
      ru: Срок заявителя будет считаться по новой записи.
      en: The applicant's time is counted by the new record.
    done: {kk: "Тапсыру туралы жазба өзгертілді", ru: "Запись о вручении изменена", en: "The record is changed"}
    fields: &correction
      <<: *hand-over
      note: {title: {kk: "Неліктен өзгертіледі", ru: "Почему запись меняют", en: "Why it is changed"}}
  correct-delivery:
    section: delivery
    routine: true
    title: {kk: "Жеткізу туралы мәліметті түзету", ru: "Исправить сведения о доставке", en: "Correct the delivery"}
    effect:
      kk: Хат кеш жетсе немесе хабар басқа адамға кетсе қолданыңыз. Мерзім жаңа жазба бойынша есептеледі.
      ru: Это нужно, если письмо пришло позже либо сообщение попало не к тому. Срок будет считаться по новой записи.
      en: Use this if the letter came later, or the e-mail or SMS went to somebody else. The time is counted by the new record.
    done: {kk: "Жеткізу туралы мәлімет түзетілді", ru: "Сведения о доставке исправлены", en: "The delivery is corrected"}
    fields: *correction
  keep-early-decision:
    section: delivery
    title: {kk: "Шешімді күшінде қалдыру", ru: "Оставить решение в силе", en: "Let the decision stand"}
    effect:
      kk: Себебі іске жазылады. Өтініш беруші шешімге бұрынғыдай шағымдана алады.
      ru: Причина будет записана в деле. Заявитель по-прежнему может обжаловать решение.
      en: Your reason is recorded in the case. The applicant can still complain about the decision.
    done: {kk: "Шешім күшінде қалды", ru: "Решение оставлено в силе", en: "The decision stands"}
    fields:
      reason: {title: {kk: "Шешім неліктен күшінде қалады", ru: "Почему решение остаётся в силе", en: "Why the decision stands"}}

problems:
  notice-not-delivered-yet:
    title: {kk: Хабарлама өтініш берушіге әлі жеткен жоқ, ru: Уведомление ещё не дошло до заявителя, en: The notice has not reached the applicant}
    detail:
      kk: "Өтініш берушінің мерзімі тапсырылған күннен басталады: {numbers}."
      ru: "Срок заявителя пойдёт только со дня вручения: {numbers}."
      en: "The applicant's time runs only from its delivery: {numbers}."
    fix:
      kk: Кеңсе оны тапсырып, «Тапсыру керек» тізімінде белгілейді немесе неге тапсыра алмағанын жазады.
      ru: Канцелярия вручает его и отмечает это в списке «Вручить» либо записывает, почему вручить не удалось.
      en: A clerk delivers it and records that in the list "To hand over", or records why it was impossible.
  time-runs-from-delivery:
    title: {kk: Өтініш берушінің мерзімі әлі өткен жоқ, ru: Срок заявителя ещё не истёк, en: The applicant still has time}
    detail:
      kk: "Хабарлама кеш жетті, сондықтан мерзімнің соңы: {until}."
      ru: "Уведомление дошло позже, поэтому срок истекает {until}."
      en: "The notice arrived late, so the time ends on {until}."
    fix: {kk: Осы уақытты күтіңіз., ru: Дождитесь этого времени., en: Wait until then.}
  hand-over-day-impossible:
    title: {kk: Хабарламаны бұл күні тапсыру мүмкін емес, ru: В этот день уведомление не могли вручить, en: The notice cannot have been delivered on that day}
    detail: {kk: "Мүмкін күндер: {first} – {last}.", ru: "Возможные дни: с {first} по {last}.", en: "The possible days are {first} to {last}."}
    fix: {kk: Күнді тексеріңіз. Хатты адам алғаннан кейін жазыңыз., ru: "Проверьте день. Письмо записывают, когда оно получено.", en: Check the day. Record a letter once it has been received.}
  hand-over-needs-note:
    title: {kk: Ескертпе керек, ru: Нужно примечание, en: A note is needed}
    fix:
      kk: Неге тапсыра алмағаныңызды немесе жазбаны неге өзгертетініңізді жазыңыз.
      ru: Напишите, почему вручить не удалось или почему запись меняют.
      en: Say why it could not be delivered, or why the record is changed.
  hand-over-already-recorded:
    title: {kk: Бұл хабарламаның тапсырылуы жазылып қойған, ru: Вручение этого уведомления уже записано, en: This notice's hand-over is already recorded}
    detail: {kk: "Жазылған күн: {day}.", ru: "Записанный день: {day}.", en: "The recorded day is {day}."}
    fix: {kk: Жазбаны іс бетінде өзгертуге болады., ru: Изменить запись можно на странице дела., en: You can change the record on the case's page.}
