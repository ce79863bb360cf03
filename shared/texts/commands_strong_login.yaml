# Texts of the operator's command for a lost second factor.
commands:
  reset-second-factor:
    title: {kk: "Екінші факторды өшіру", ru: "Сбросить второй фактор", en: "Reset the second factor"}
    effect:
      kk: Алдымен сұрап тұрған адамның өзі екеніне көз жеткізіңіз. Қолданбадағы кодтары мен резервтік кодтары жарамсыз болады, барлық сеанстары аяқталады. Жаңа қолданбаны оның құпиясөзін білетін адам қоса алады.
      ru: Сначала убедитесь, что просит сам человек. Коды из его приложения и резервные коды перестанут действовать, все сеансы завершатся. Подключить новое приложение сможет тот, кто знает его пароль.
      en: First make sure that the request comes from this person. Their app's codes and their recovery codes stop working, and all their sessions end. Whoever knows their password can then set up a new app.
    fields:
      name: {title: {kk: "Кімнің", ru: "Чей", en: "Whose"}}
