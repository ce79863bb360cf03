# A cancelled decision, and the case in which it is made again.
cancelled-tag: {kk: "Шешімнің күші жойылды", ru: "Решение отменено", en: "Decision cancelled"}
cancelled-refusal: {kk: "Бұл бас тартудың күші жойылды", ru: "Этот отказ отменён", en: "This refusal is cancelled"}
cancelled-grant: {kk: "Бұл шешімнің күші жойылды", ru: "Это решение отменено", en: "This decision is cancelled"}
cancelled-on-complaint: {kk: "{}, шағым бойынша.", ru: "{}, по жалобе.", en: "{}, after a complaint."}
cancelled-unasked: {kk: "{}, басшының шешімімен.", ru: "{}, решением руководителя.", en: "{}, by the head of the office."}
cancelled-goes-on-in: {kk: "Өтінім жаңа іске көшірілді: №\u00a0{}.", ru: "Заявка перенесена в новое дело №\u00a0{}.", en: "The application has moved to a new case, {}."}
cancelled-no-new-application: {kk: "Қайта өтінім берудің және құжат әкелудің қажеті жоқ.", ru: "Подавать заявку и приносить документы заново не нужно.", en: "You need not apply or bring your documents again."}
cancelled-grant-goes-on: {kk: "Жаңа шешім шыққанша, бұрын берілгеннің бәрі сақталады.", ru: "До нового решения всё, что было предоставлено, сохраняется.", en: "Everything that was granted goes on until there is a new decision."}
cancelled-contract-stands: {kk: "Қол қойылған шарт күшінде қалады.", ru: "Подписанный договор остаётся в силе.", en: "The signed contract stays in force."}
cancelled-grant-replaced: {kk: "Бұдан былай көмек №\u00a0{} іс бойынша беріледі. Бұрын төленгені есепке алынды.", ru: "Дальше помощь идёт по делу №\u00a0{}. Уже выплаченное зачтено.", en: "The benefit now goes on in the case {}. What was paid counts towards it."}
cancelled-reason: {kk: "Себебі", ru: "Причина", en: "Reason"}
cancelled-open-successor: {kk: "Жаңа істі ашу", ru: "Открыть новое дело", en: "Open the new case"}
cancelled-old-decision: {kk: "Күші жойылған шешім", ru: "Отменённое решение", en: "The cancelled decision"}
cancelled-why-refused: {kk: "Бұрын неге бас тартылған еді", ru: "Почему раньше было отказано", en: "Why it had been refused"}
cancelled-moved-to: {kk: "жалғасы: №\u00a0{}", ru: "продолжение: №\u00a0{}", en: "continued in {}"}
anew-of: {kk: "№\u00a0{} істің жалғасы", ru: "продолжение дела №\u00a0{}", en: "continues {}"}
anew-heading: {kk: "Бұрынғы шешімнің күші жойылған", ru: "Прежнее решение отменено", en: "The earlier decision was cancelled"}
anew-applied: {kk: "Бұл – сол өтінім. Құқықтар ол берілген күннен есептеледі: {}.", ru: "Это та же заявка. Права считаются со дня её подачи ({}).", en: "This is the same application. Rights count from the day on which it was filed: {}."}
anew-least: {kk: "Жаңа сома бұрынғыдан ({}) кем болмайды. Төленгені есепке алынады.", ru: "Новая сумма не может быть меньше прежней ({}). Выплаченное будет зачтено.", en: "The new sum cannot be less than the earlier one ({}). What was paid counts towards it."}
anew-contract-sum: {kk: "Жаңа шарт тек айырмаға жасалады: {}. Бұрынғы шарт күшінде қалады.", ru: "Новый договор заключается только на разницу: {}. Прежний договор остаётся в силе.", en: "The new contract covers only the difference: {}. The earlier contract stays in force."}
anew-earlier-case: {kk: "Бұрынғы іс: №\u00a0{}", ru: "Прежнее дело №\u00a0{}", en: "Earlier case {}"}
benefit-replaced: {kk: "Жаңа шешіммен ауыстырылды", ru: "Заменено новым решением", en: "Replaced by a new decision"}
paper-cancelled: {kk: "Құжат түпнұсқа, бірақ ондағы шешімнің күші жойылған: {}.", ru: "Документ подлинный, но решение в нём отменено ({}).", en: "The document is genuine, but its decision was cancelled on {}."}
paper-replaced-by: {kk: "Оны №\u00a0{} істегі шешім ауыстырады. Құжаттың өзі өзгертілмейді.", ru: "Его заменяет решение по делу №\u00a0{}. Сам документ не изменяется.", en: "The decision in the case {} replaces it. The document itself does not change."}
anew-added-sum: {kk: "жаңа шешім {} қосты", ru: "новое решение добавило {}", en: "the new decision added {}"}
