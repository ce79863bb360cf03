code-not-confirmed:
  title: {kk: Кодты екінші қызметкер әлі растаған жоқ, ru: Код ещё не подтверждён вторым сотрудником, en: A second official hasn't confirmed the code yet}
  fix:
    kk: Қазіргі құпиясөзіңізді білсеңіз, соны енгізіңіз. Жаңасын кеңсе кодты растағаннан кейін таңдай аласыз.
    ru: Если вы помните нынешний пароль, введите его. Новый можно будет выбрать, когда учреждение подтвердит код.
    en: If you know your current password, enter it. You can choose a new one once the office has confirmed the code.
counter-request-not-open:
  title: {kk: Бұл сұрау ашық емес, ru: Этот запрос не открыт, en: This request isn't open}
  fix:
    kk: Ол шешілген, жаңасымен ауыстырылған немесе мерзімі өткен. Бетті жаңартыңыз.
    ru: По нему уже принято решение, его заменили новым или срок истёк. Обновите страницу.
    en: It has been decided or replaced, or it has lapsed. Reload the page.
second-official-must-confirm:
  title: {kk: Өз сұрауыңызды растай алмайсыз, ru: Нельзя подтвердить собственный запрос, en: You can't confirm your own request}
  fix:
    kk: Басшыдан немесе кеңсенің басқа қызметкерінен сұраңыз.
    ru: Попросите руководителя или другого сотрудника канцелярии.
    en: Ask the head or another clerk.
