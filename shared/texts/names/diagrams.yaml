# The words of diagrams (shared/diagrams).
title-directory:
  kk: Мемлекеттік қызмет көрсетудің бизнес-процестерінің анықтамалығы
  ru: Справочник бизнес-процессов оказания государственной услуги
  en: Directory of the business processes of the public service
title-interaction:
  kk: Ақпараттық жүйелердің функционалдық өзара іс-қимыл диаграммасы
  ru: Диаграмма функционального взаимодействия информационных систем
  en: Diagram of the functional interaction of information systems
act: {kk: "{title} ({day}, № {number})", ru: "{title} (от {day} № {number})", en: "{title} (No. {number} of {day})"}
annex: {kk: Қосымша, ru: Приложение, en: Annex}
description:
  kk: "Қатысушылар: {lanes}. Қадамдар: {steps}."
  ru: "Участники: {lanes}. Шаги: {steps}."
  en: "Participants: {lanes}. Steps: {steps}."
total:
  kk: "Жалпы мерзім: {limit} ({source})"
  ru: "Общий срок: {limit} ({source})"
  en: "Overall time limit: {limit} ({source})"
heading-legend: {kk: Шартты белгілер, ru: Условные обозначения, en: Legend}
heading-contradictions: {kk: Мәтіндегі қайшылықтар, ru: Противоречия в тексте, en: Contradictions in the text}
contradiction:
  kk: "{about}. Қолданылатыны: {in_use}. Басқа түсіндірмесі: {others}."
  ru: "{about}. Применяется: {in_use}. Другое прочтение: {others}."
  en: "{about}. In use: {in_use}. Another reading: {others}."
reading: {kk: "«{says}» ({source})", ru: "«{says}» ({source})", en: "“{says}” ({source})"}

lane-system: {kk: Ақпараттық жүйе, ru: Информационная система, en: Information system}
lane-applicant: {kk: Өтініш беруші, ru: Заявитель, en: Applicant}
lane-portal: {kk: «Электрондық үкімет» веб-порталы, ru: Веб-портал «электронного правительства», en: E-government portal}
lane-payment-gateway: {kk: Төлем шлюзі (ЭҮТШ), ru: Платёжный шлюз (ПШЭП), en: Payment gateway}
lane-state-database: {kk: Мемлекеттік дерекқор (МДБ АЖ), ru: Государственная база данных (ИС ГБД), en: State database}
lane-gateway: {kk: «Электрондық үкімет» шлюзі (ЭҮШ), ru: Шлюз «электронного правительства» (ШЭП), en: E-government gateway}
lane-provider: {kk: Көрсетілетін қызметті беруші, ru: Услугодатель, en: Service provider}

start: {kk: Өтініш берілді, ru: Подано заявление, en: Application filed}
start-list: {kk: Тізім ұсынылды, ru: Представлен список, en: List submitted}
number-process: {kk: "{number}-процесс", ru: "Процесс {number}", en: "Process {number}"}
number-condition: {kk: "{number}-шарт", ru: "Условие {number}", en: "Condition {number}"}
optional: {kk: қажет болса, ru: при необходимости, en: if needed}
assumed: {kk: мәтінде жоқ, ru: в тексте нет, en: not in the text}
refusal-notice: {kk: Бас тарту туралы хабарлама, ru: Уведомление об отказе, en: Notice of refusal}
applicant-is-told: {kk: нәтижесі өтініш берушіге хабарланады, ru: итог сообщается заявителю, en: the applicant is told the outcome}
begins-with: {kk: "алдымен: {step}", ru: "сначала: {step}", en: "first: {step}"}
part-of-action: {kk: "{number}-іс-қимылдың бөлігі", ru: "часть действия {number}", en: "part of action {number}"}
until-day: {kk: атаулы күнге дейін, ru: до памятной даты, en: by the day of the list}
from-receipt: {kk: "өтініш түскеннен бастап {limit}", ru: "{limit} с подачи заявления", en: "{limit} from filing"}
from-call-close:
  kk: "қабылдау аяқталғаннан бастап {limit}"
  ru: "{limit} с окончания приёма заявлений"
  en: "{limit} from the close of the call"
from-day: {kk: "атаулы күннен бастап {limit}", ru: "{limit} с памятной даты", en: "{limit} from the day of the list"}
from-action: {kk: "{number}-іс-қимылдан кейін {limit}", ru: "{limit} после действия {number}", en: "{limit} after action {number}"}
from-step: {kk: "«{step}» қадамынан кейін {limit}", ru: "{limit} после шага «{step}»", en: "{limit} after “{step}”"}

"yes": {kk: иә, ru: да, en: "yes"}
"no": {kk: жоқ, ru: нет, en: "no"}
ask-admitted: {kk: "Қарауға жіберілді ме?", ru: "Допущено к рассмотрению?", en: "Admitted?"}
ask-granted: {kk: "Шешім оң ба?", ru: "Решение положительное?", en: "Is the decision positive?"}
ask-refused: {kk: "Бас тартылды ма?", ru: "Отказано?", en: "Refused?"}
ask-done: {kk: "Орындалды ма?", ru: "Выполнено?", en: "Done?"}
ask-brought: {kk: "Құжаттар тапсырылды ма?", ru: "Документы представлены?", en: "Were the documents brought?"}
ask-missed: {kk: "Құжаттарды тапсыру мерзімі өтті ме?", ru: "Срок подачи документов пропущен?", en: "Was the deadline for documents missed?"}
ask-positive: {kk: "Қорытынды оң ба?", ru: "Заключение положительное?", en: "Is the report positive?"}
ask-negative: {kk: "Қорытынды теріс пе?", ru: "Заключение отрицательное?", en: "Is the report negative?"}
ask-signed: {kk: "Қол қойылды ма?", ru: "Подписано?", en: "Signed?"}
ask-not-signed: {kk: "Қол қоюдан бас тартылды ма?", ru: "В подписи отказано?", en: "Was signing refused?"}
ask-complete: {kk: "Құжаттар толық па?", ru: "Все документы на месте?", en: "Are all documents present?"}
ask-asked: {kk: "Басқа органға сұрау салынды ма?", ru: "Направлен запрос в другой орган?", en: "Was another body asked?"}
ask-when: {kk: "Қажет пе ({names})?", ru: "Требуется ({names})?", en: "Needed ({names})?"}
ask-office: {kk: "{office} құжаттарды қабылдай ма?", ru: "{office} принимает документы?", en: "Received by: {office}?"}

state-done: {kk: Орындалды, ru: Выполнено, en: Done}
state-refused: {kk: Бас тартылды, ru: Отказано, en: Refused}
state-current: {kk: Орындалуда, ru: Выполняется, en: In progress}
state-overdue: {kk: Мерзімі өтті, ru: Срок истёк, en: Overdue}
state-stopped: {kk: Тоқтатылды, ru: Прекращено, en: Stopped}
state-not-taken: {kk: Қажет болмады, ru: Не потребовалось, en: Not taken}
state-added: {kk: Қосылды, ru: Добавлено, en: Added}
state-changed: {kk: Өзгертілді, ru: Изменено, en: Changed}
state-bottleneck: {kk: Кідіріс орны, ru: Узкое место, en: Bottleneck}

legend-start: {kk: Қызмет көрсетудің басталуы, ru: Начало оказания услуги, en: Start of the service}
legend-end: {kk: Қызмет көрсетудің аяқталуы, ru: Завершение оказания услуги, en: End of the service}
legend-refusal: {kk: Бас тартумен аяқталуы, ru: Завершение отказом, en: End with a refusal}
legend-action:
  kk: Өтініш берушінің немесе құрылымдық бөлімшенің іс-қимылы
  ru: Действие заявителя или структурного подразделения
  en: Action of the applicant or of a unit
legend-decision: {kk: Таңдау нұсқасы, ru: Вариант выбора, en: Choice}
legend-parallel: {kk: Қатар жүретін тармақтар, ru: Параллельные ветви, en: Parallel branches}
legend-merge: {kk: Нұсқалардың қосылуы, ru: Слияние вариантов, en: Alternatives meet}
legend-transition: {kk: Келесі іс-қимылға өту, ru: Переход к следующему действию, en: Move to the next action}
legend-time-limit: {kk: Орындау мерзімі, ru: Срок выполнения, en: Time limit}
legend-contradiction:
  kk: Мәтіндегі қайшылықтың нөмірі (басында тұрса — бүкіл рәсімге қатысты)
  ru: Номер противоречия в тексте (у начала — для всей процедуры)
  en: Number of a contradiction in the text (at the start, of the whole procedure)
legend-system: {kk: Ақпараттық жүйе немесе қатысушы, ru: Информационная система или участник, en: Information system or participant}
legend-message-start: {kk: Бастапқы хабарлама, ru: Начальное сообщение, en: Initial message}
legend-message-end: {kk: Аяқтаушы хабарлама, ru: Завершающее сообщение, en: Final message}
legend-error: {kk: Қате, ru: Ошибка, en: Error}
legend-process: {kk: Процесс, ru: Процесс, en: Process}
legend-condition: {kk: Шарт, ru: Условие, en: Condition}
legend-document:
  kk: Соңғы пайдаланушыға берілетін электрондық құжат
  ru: Электронный документ для конечного пользователя
  en: Electronic document for the end user
legend-control-flow: {kk: Басқару ағыны, ru: Поток управления, en: Control flow}
legend-message-flow: {kk: Хабарламалар ағыны, ru: Поток сообщений, en: Message flow}

list-start: {kk: "Басталуы: {title}", ru: "Начало: {title}", en: "Start: {title}"}
list-end: {kk: "Аяқталуы: {title}", ru: "Завершение: {title}", en: "End: {title}"}
list-lane: {kk: "Кім орындайды: {value}", ru: "Кто выполняет: {value}", en: "Done by: {value}"}
list-time-limit: {kk: "Мерзімі: {value}", ru: "Срок: {value}", en: "Time limit: {value}"}
list-source: {kk: "Негізі: {value}", ru: "Основание: {value}", en: "Source: {value}"}
list-contradictions: {kk: "Мәтіндегі қайшылықтар: {value}", ru: "Противоречия в тексте: {value}", en: "Contradictions in the text: {value}"}
list-next: {kk: "Келесі: {title}", ru: "Далее: {title}", en: "Next: {title}"}
list-yes: {kk: "Иә болса: {title}", ru: "Если да: {title}", en: "If yes: {title}"}
list-no: {kk: "Жоқ болса: {title}", ru: "Если нет: {title}", en: "If no: {title}"}
