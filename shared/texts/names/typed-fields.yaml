# The words beside a procedure's typed fields in a form.
heading: {kk: "Өтініштегі мәліметтер", ru: "Сведения для заявления", en: "Details of the application"}
heading-of-step: {kk: "Анықталған мәліметтер", ru: "Установленные сведения", en: "What was established"}
heading-of-obligation: {kk: "Есептің мәліметтері", ru: "Сведения отчёта", en: "The details of the report"}
heading-of-recalculation: {kk: "Осы айдан бастап қолданылатын мәліметтер", ru: "Сведения, действующие с этого месяца", en: "The details from that month on"}
heading-of-estimate: {kk: "Сіздің жауаптарыңыз", ru: "Ваши ответы", en: "Your answers"}
benefit-of-estimate: {kk: "Нені есептеу керек", ru: "Что рассчитать", en: "What to estimate"}
only-if: {kk: "Тек мына жағдайда: {field} – {values}.", ru: "Только если: {field} – {values}.", en: "Only if: {field} – {values}."}
depends-on:
  kk: "Бұл сұрақ бәріне қойылмайды. Ол мыналарға байланысты: {fields}."
  ru: "Этот вопрос задают не всем. Он зависит от следующего: {fields}."
  en: "Not everybody is asked this. It depends on: {fields}."
optional: {kk: "Толтырмауға болады.", ru: "Можно не заполнять.", en: "You may leave it empty."}
tenge: {kk: "Теңгемен.", ru: "В тенге.", en: "In tenge."}
total-of-quarter:
  kk: "Үш айдың бәрін қосып жазыңыз: {months}."
  ru: "Укажите сумму за все три месяца: {months}."
  en: "Add up all three months: {months}."
total-of-unknown-quarter:
  kk: "Өтініш берілген тоқсанның алдындағы тоқсанның үш айын қосып жазыңыз."
  ru: "Укажите сумму за все три месяца квартала, предшествующего кварталу подачи заявления."
  en: "Add up all three months of the calendar quarter before the application."
at-least: {kk: "Кемінде {bound}.", ru: "Не меньше {bound}.", en: "At least {bound}."}
at-most: {kk: "Ең көбі {bound}.", ru: "Не больше {bound}.", en: "At most {bound}."}
document-in-some-cases:
  kk: "Жауаптарға қарай қажет болады."
  ru: "Нужен в зависимости от ответов."
  en: "Whether it is needed depends on the answers."
members-are-listed-elsewhere:
  kk: "Отбасы мүшелерін өз деректеріңіз бар бөлімде қосыңыз."
  ru: "Членов семьи добавляют в разделе с вашими данными."
  en: "Add family members in the section with your own details."
other-birth-date:
  kk: "ЖСН-нің алғашқы цифрлары туған күніне сәйкес келмейді. Бұл қате болмауы да мүмкін. Құжатпен салыстырыңыз."
  ru: "Первые цифры ИИН не совпадают с датой рождения. Это не всегда ошибка. Сверьте с документом."
  en: "The IIN's first digits differ from the date of birth. This is not always a mistake. Compare both with the document."
enter-household: {kk: Отбасы құрамын енгізу, ru: Внесение состава семьи, en: Entering the family}
correct-income: {kk: Табысты бүкіл отбасына қайта есептеу, ru: Пересчёт дохода на всю семью, en: Correcting the income for the whole family}
imported-without-household: {kk: Іс отбасы құрамынсыз көшірілген., ru: Дело перенесено без состава семьи., en: The case was imported without its family.}
