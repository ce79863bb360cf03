# Labels and sentences of a hearing that are filled with a case's values.
answer-to: {kk: "Қарсылыққа жауап ({received})", ru: "Ответ на возражение ({received})", en: "Answer to the objection ({received})"}
has-scans: {kk: "Тіркелген файлдар: {count}. Олар іс бетінде.", ru: "Приложено файлов: {count}. Они на странице дела.", en: "Attached files: {count}. They are on the case's page."}
files: {kk: "Фотосуреттер немесе скандар", ru: "Фотографии или сканы", en: "Photos or scans"}
signed-paper: {kk: "Өтініш беруші қол қойған қағаз", ru: "Бумага с подписью заявителя", en: "The paper that the applicant signed"}
file: {kk: "Тыңдау материалы, {number}-файл", ru: "Материал заслушивания, файл {number}", en: "File {number} of the hearing"}
replaced: {kk: "{day}, ауыстырылған", ru: "{day}, заменено", en: "{day}, replaced"}
decide-reduction: {kk: "Көмекті азайту туралы шешім", ru: "Решение об уменьшении помощи", en: "Deciding whether to reduce the benefit"}
decide-revocation: {kk: "Берілгеннің күшін жою туралы шешім", ru: "Решение об отмене назначенного", en: "Deciding whether to cancel the grant"}
decide-demand: {kk: "Хабарланған талап бойынша шешім", ru: "Решение по объявленному требованию", en: "Deciding on the announced demand"}
claim-paid-months: {kk: "Төленген айларды қайтаруды талап ету", ru: "Требование вернуть выплаченные месяцы", en: "Claiming the paid months"}
paid-months-spared:
  kk: "Көмек тоқтатылды, бірақ төленгені талап етілген жоқ. Оны тыңдаудан кейін басшы талап етеді."
  ru: "Помощь прекращена, но выплаченное не истребовано. Его требует руководитель после заслушивания."
  en: "The benefit is stopped, but what was paid is not claimed. The head claims it after a hearing."
payments-go-on: {kk: "Шешімге дейін төлемдер жалғасады.", ru: "До решения выплаты продолжаются.", en: "Payments go on until the decision."}
our-answer:
  kk: "Қарсылығыңызға ({day}) жауабымыз: {answer}"
  ru: "Ответ на ваше возражение от {day}: {answer}"
  en: "Our answer to your objection of {day}: {answer}"
nothing-to-add: {kk: "Қосарым жоқ", ru: "Мне нечего добавить", en: "I have nothing to add"}
decide-reduction: {kk: "Хабарланған азайту бойынша шешім қабылдау", ru: "Принять решение по объявленному уменьшению", en: "Decide on the announced reduction"}
recalculate-for-another-change: {kk: "Басқа өзгеріс бойынша қайта есептеу", ru: "Пересчитать из-за другого изменения", en: "Recalculate for another change"}
