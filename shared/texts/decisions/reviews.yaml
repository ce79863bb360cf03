fields:
  review_causes: {title: {kk: "Көмекті қайта қарау себебі", ru: "Почему помощь нужно пересмотреть", en: "Why the benefit needs a review"}}
  review_after_grant:
    title:
      kk: "Есепте ескерілмеген. Тағайындаған соң көмекті қайта қарау тапсырмасы ашылады"
      ru: "Не учтено в расчёте. После назначения появится задача пересмотреть помощь"
      en: "Not in the calculation. After granting, you get a task to review the benefit"
  unlisted_months:
    title:
      kk: "Өзгеріссіз немесе төлемсіз қалдырылған, бірақ бірге қайта есептелетін айлар"
      ru: "Месяцы, которые оставили без изменений или без оплаты, но тоже будут пересчитаны"
      en: "Months that were left unchanged or unpaid, but will be recalculated too"
  filled_in: {title: {kk: "Осы нысан", ru: "Эта форма", en: "This form"}}

commands:
  keep-benefit:
    section: review
    title: {kk: "Көмекті өзгеріссіз қалдыру", ru: "Оставить помощь без изменений", en: "Leave the benefit unchanged"}
    effect:
      kk: "Қайта қарау аяқталады, төлемдер өзгермейді. Жаңа өзгеріс болса, ол қайта ашылады."
      ru: "Пересмотр завершится, выплаты не изменятся. Новое изменение откроет его снова."
      en: "The review ends, and the payments stay as they are. A new change opens it again."
    done: {kk: "Қайта қарау аяқталды", ru: "Пересмотр завершён", en: "The review has ended"}
    fields:
      reasons: {title: {kk: "Көмек неге қайта есептелмейді", ru: "Почему помощь не пересчитывается", en: "Why the benefit is not recalculated"}}
      causes_digest: {title: {kk: "Көрсетілген себептер", ru: "Показанные причины", en: "The causes that were shown"}}
  recalculate-list:
    section: review
    title: {kk: "Тізімді түзетілген АЕК бойынша қайта есептеу", ru: "Пересчитать список по исправленному МРП", en: "Recalculate the list at the corrected MCI"}
    effect:
      kk: "Төленбеген тізім жаңа сомамен төленеді. Тізім төленген болса, әр адамның айырмасы келесі төлем тізіміне енеді. Бюджет жетпесе де, сома төленуге тиіс болады. Хаттарды қайта басып шығарыңыз."
      ru: "Невыплаченный список выплатят по новой сумме. Если он уже выплачен, разница каждого войдёт в следующий платёжный список. Сумма будет подлежать выплате, даже если бюджета не хватает. Распечатайте письма заново."
      en: "An unpaid list is paid at the new sum. If it is already paid, each person's difference goes on the next pay list. The sum becomes due even if it overdraws the budget. Print the letters again."
    done: {kk: "Тізім қайта есептелді", ru: "Список пересчитан", en: "The list has been recalculated"}
    fields:
      causes_digest: {title: {kk: "Көрсетілген себептер", ru: "Показанные причины", en: "The causes that were shown"}}
  keep-refusal:
    section: review
    title: {kk: "Бас тартуды күшінде қалдыру", ru: "Оставить отказ в силе", en: "Let the refusal stand"}
    effect:
      kk: "Қайта қарау аяқталады. Көрсеткіш тағы түзетілсе, ол қайта ашылады."
      ru: "Пересмотр завершится. Новое исправление показателя откроет его снова."
      en: "The review ends. Another correction of a figure opens it again."
    done: {kk: "Қайта қарау аяқталды", ru: "Пересмотр завершён", en: "The review has ended"}
    fields:
      reasons: {title: {kk: "Бас тарту неге күшінде қалады", ru: "Почему отказ остаётся в силе", en: "Why the refusal stands"}}
      causes_digest: {title: {kk: "Көрсетілген себептер", ru: "Показанные причины", en: "The causes that were shown"}}
  apply-corrected-figures:
    title: {kk: "Көмекті түзетілген көрсеткіштер бойынша арттыру", ru: "Повысить помощь по исправленным показателям", en: "Raise benefits to the corrected figures"}
    effect:
      kk: "Түзетілген көрсеткіш тек арттыратын әр көмек қайта есептеледі, алушыларға хабарланады. Бюджет жетпесе де, айырма төленуге тиіс болады. Алдымен істердің бірінде жаңа мәнді тексеріңіз."
      ru: "Каждую помощь, которую исправленный показатель только повышает, пересчитают, а получателям сообщат. Разница будет подлежать выплате, даже если бюджета не хватает. Сначала проверьте новое значение в одном из дел."
      en: "Each benefit that a corrected figure only raises is recalculated, and its recipient is told. The difference becomes due even if it overdraws the budget. First check the new value in one of the cases."
    done: {kk: "Қайта есептеу басталды. Арттырылған көмек тізімнен шығады", ru: "Перерасчёт начат. Повышенная помощь уходит из списка", en: "The recalculation has begun. Each raised benefit leaves the list"}
    fields:
      payer: {title: {kk: "Кім төлейді", ru: "Кто выплачивает", en: "Paid by"}}
      benefits: {title: {kk: "Істер саны", ru: "Число дел", en: "Number of cases"}}

problems:
  index-applies-to-whole-benefit:
    title: {kk: "Түзетілген АЕК бүкіл көмекке қолданылады", ru: "Исправленный МРП применяется ко всей помощи", en: "The corrected MCI applies to the whole benefit"}
    detail: {kk: "Бірінші айдың басы: {first}.", ru: "Начало первого месяца: {first}.", en: "Its first month begins on {first}."}
    fix: {kk: "Бірінші айды көрсетіңіз, жауаптар мен отбасы құрамын жібермеңіз.", ru: "Укажите первый месяц, без ответов и состава семьи.", en: "Give the first month, without answers or a household."}
  paid-list-not-lowered:
    title: {kk: "Тізім бойынша ақша жіберіліп қойған, сондықтан сома азайтылмайды", ru: "Деньги по списку уже отправлены, поэтому сумму не уменьшают", en: "Money has been sent to people on the list, so its sum is not lowered"}
    fix: {kk: "Мекеменің қатесі адамдардан өндірілмейді. Көмекті өзгеріссіз қалдырып, себебін жазыңыз.", ru: "Ошибку учреждения с людей не взыскивают. Оставьте помощь без изменений и укажите причину.", en: "The office's mistake is not claimed from them. Leave the benefit unchanged, and give the reason."}
  nothing-to-review:
    title: {kk: "Бұл көмекті қайта қарауға себеп жоқ", ru: "Причин пересматривать эту помощь нет", en: "This benefit has no cause for a review"}
    fix: {kk: "Істі қайта ашыңыз: қайта қарау аяқталған болуы мүмкін.", ru: "Откройте дело заново: возможно, пересмотр уже завершён.", en: "Open the case again. The review may have ended already."}
  review-causes-changed:
    title: {kk: "Қайта қарау себептері өзгерді", ru: "Причины пересмотра изменились", en: "The causes of the review have changed"}
    fix: {kk: "Істі қайта ашып, оларды оқыңыз.", ru: "Откройте дело заново и прочтите их.", en: "Open the case again and read them."}
  no-benefit-to-raise:
    title: {kk: "Түзетілген көрсеткіш тек арттыратын көмек жоқ", ru: "Нет помощи, которую исправленный показатель только повышает", en: "No benefit is only raised by a corrected figure"}
    fix: {kk: "Тізімде қалған істерді бір-бірден қараңыз.", ru: "Оставшиеся в списке дела пересмотрите по одному.", en: "Review the cases that are still listed one by one."}
