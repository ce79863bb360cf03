# What a page says after a command has succeeded, by the command's name.
register: {kk: "Өтінім тіркелді", ru: "Заявка зарегистрирована", en: "The application is registered"}
begin-application: {kk: "Өтінімді толтыра бастауға болады", ru: "Заявка начата, её можно заполнять", en: "Your application is started"}
give-own-data: {kk: "Мәліметтеріңіз сақталды", ru: "Ваши данные сохранены", en: "Your details are saved"}
give-project: {kk: "Жобаның сипаттамасы сақталды", ru: "Описание проекта сохранено", en: "The description of the project is saved"}
give-documents: {kk: "Құжаттар сақталды", ru: "Документы сохранены", en: "The documents are saved"}
give-draft-representative: {kk: "Өкіл туралы мәлімет сақталды", ru: "Сведения о представителе сохранены", en: "The representative's details are saved"}
file-application: {kk: "Өтінімге қол қойылып, тапсырылды", ru: "Заявка подписана и подана", en: "The application is signed and filed"}
discard-draft: {kk: "Толтырғаныңыз өшірілді", ru: "Заполненное удалено", en: "The draft is discarded"}
announce-call: {kk: "Өтінім қабылдау жарияланды", ru: "Приём заявок объявлен", en: "The call for applications is announced"}
admit: {kk: "Өтінім қарауға жіберілді", ru: "Заявка допущена к рассмотрению", en: "The application is admitted"}
refuse: {kk: "Бас тарту жазылды", ru: "Отказ записан", en: "The refusal is recorded"}
ask-for-corrections: {kk: "Құжаттарды түзету туралы сұрау жазылды", ru: "Запрос на исправление документов записан", en: "The request for corrected documents is recorded"}
copy-people: {kk: "Тізім көшірілді", ru: "Список перенесён", en: "The list is taken over"}
propose-people: {kk: "Тізім жүктелді", ru: "Список загружен", en: "The list is uploaded"}
strike-person: {kk: "Адам тізімнен сызылды", ru: "Человек вычеркнут из списка", en: "The person is removed from the list"}
correct-package: {kk: "Түзетілген құжаттар қабылданды", ru: "Исправленные документы приняты", en: "The corrected documents are received"}
bring-documents: {kk: "Құжаттар қабылданды", ru: "Документы приняты", en: "The documents are received"}
record-missed: {kk: "Құжаттардың түспегені белгіленді", ru: "Отмечено, что документы не поступили", en: "It is recorded that nothing was brought"}
correct-registration: {kk: "Тіркеудегі қате түзетілді", ru: "Ошибка в регистрации исправлена", en: "The registration is corrected"}
name-representative: {kk: "Өкіл туралы мәлімет өзгертілді", ru: "Сведения о представителе изменены", en: "The representative is changed"}
give-code: {kk: "Код дайын", ru: "Код готов", en: "The code is ready"}
give-first-code: {kk: "Код дайын", ru: "Код готов", en: "The code is ready"}
name-executor: {kk: "Орындаушы тағайындалды", ru: "Исполнитель назначен", en: "The executor is assigned"}
send-materials: {kk: "Материалдар сараптамаға жіберілді", ru: "Материалы направлены на экспертизу", en: "The materials are sent for expert review"}
withdraw: {kk: "Кері қайтарып алу туралы өтініш қабылданды", ru: "Просьба об отзыве принята", en: "The request to withdraw is received"}
complain: {kk: "Шағымыңыз тіркелді", ru: "Ваша жалоба принята", en: "Your complaint is received"}
register-complaint: {kk: "Шағым тіркелді. Қолхатты басып беріңіз", ru: "Жалоба зарегистрирована. Распечатайте расписку", en: "The complaint is registered. Print the receipt"}
pass-complaint-on: {kk: "Шағымның жіберілгені жазылды", ru: "Направление жалобы записано", en: "The complaint is recorded as passed on"}
extend-complaint: {kk: "Жауап беру мерзімі ұзартылды", ru: "Срок ответа продлён", en: "The time to answer is extended"}
satisfy-complaint: {kk: "Шағым қанағаттандырылды", ru: "Жалоба удовлетворена", en: "The complaint is satisfied"}
record-complaint-decision: {kk: "Шағым бойынша шешім жазылды", ru: "Решение по жалобе записано", en: "The decision on the complaint is recorded"}
record-court-decision: {kk: "Сот шешімі жазылды", ru: "Решение суда записано", en: "The court's decision is recorded"}
retract-complaint-decision: {kk: "Қате жазба жойылды", ru: "Ошибочная запись отменена", en: "The mistaken record is retracted"}
withdraw-complaint: {kk: "Шағым қайтарып алынды", ru: "Жалоба отозвана", en: "The complaint is taken back"}
record-complaint-withdrawal: {kk: "Шағымның қайтарып алынғаны жазылды", ru: "Отзыв жалобы записан", en: "The complaint is recorded as taken back"}
suspend-case: {kk: "Іс тоқтатыла тұрды", ru: "Дело приостановлено", en: "The case is suspended"}
resume-case: {kk: "Іс жалғастырылды", ru: "Дело возобновлено", en: "The case is resumed"}
extend-term: {kk: "Мерзім ұзартылды", ru: "Срок продлён", en: "The time limit is extended"}
name-experts: {kk: "Сарапшылар тағайындалды", ru: "Эксперты назначены", en: "The experts are assigned"}
replace-expert: {kk: "Сарапшы ауыстырылды", ru: "Эксперт заменён", en: "The expert is replaced"}
pass-on: {kk: "Құжаттар жіберілді", ru: "Документы направлены", en: "The documents are forwarded"}
write-inquiry: {kk: "Сұрау хаты істің құжаттарында дайын. Оны басып шығарып, жіберіңіз", ru: "Запрос готов и лежит в документах дела. Распечатайте и отправьте его", en: "The request is among the case's documents. Print it and send it"}
inquire: {kk: "Құжаттардың толықтығы белгіленді", ru: "Проверка документов записана", en: "The check of the documents is recorded"}
compute-income: {kk: "Орташа табыс есептелді", ru: "Среднедушевой доход рассчитан", en: "The income per person is calculated"}
file-report: {kk: "Қорытынды тапсырылды", ru: "Заключение подано", en: "The report is filed"}
correct-report: {kk: "Қорытынды түзетілді", ru: "Заключение исправлено", en: "The report is corrected"}
correct-income: {kk: "Табыс есебі түзетілді", ru: "Расчёт дохода исправлен", en: "The income is corrected"}
opine: {kk: "Пікіріңіз жазылды", ru: "Ваше заключение записано", en: "Your opinion is recorded"}
conclude: {kk: "Жалпы қорытынды ұсынылды", ru: "Общее заключение представлено", en: "The conclusion is filed"}
correct-conclusion: {kk: "Қорытынды түзетілді", ru: "Заключение исправлено", en: "The conclusion is corrected"}
declare-conflict: {kk: "Мүдделер қақтығысы туралы хабарыңыз жазылды", ru: "Ваше сообщение о конфликте интересов записано", en: "Your conflict of interest is recorded"}
convene: {kk: "Отырыс тағайындалды", ru: "Заседание назначено", en: "The sitting is convened"}
postpone-sitting: {kk: "Отырыс басқа уақытқа ауыстырылды", ru: "Заседание перенесено", en: "The sitting is postponed"}
cancel-sitting: {kk: "Отырыс болмайтын болды", ru: "Заседание отменено", en: "The sitting is cancelled"}
add-item: {kk: "Өтінім күн тәртібіне қосылды", ru: "Заявка добавлена в повестку", en: "The application is on the agenda"}
move-item: {kk: "Мәселе басқа отырысқа ауыстырылды", ru: "Вопрос перенесён на другое заседание", en: "The item is moved to another sitting"}
take-off-item: {kk: "Мәселе күн тәртібінен алынды", ru: "Вопрос снят с повестки", en: "The item is taken off the agenda"}
call-roll: {kk: "Қатысушылар белгіленді", ru: "Присутствующие отмечены", en: "The attendance is recorded"}
discuss: {kk: "Талқылау жазылды", ru: "Обсуждение записано", en: "The discussion is recorded"}
propose-help: {kk: "Ұсыныс жазылды", ru: "Предложение записано", en: "The proposal is recorded"}
propose-sum: {kk: "Ұсынылған сома жазылды", ru: "Предложенная сумма записана", en: "The proposed sum is recorded"}
set-budget: {kk: "Жылдық бюджет белгіленді", ru: "Бюджет года установлен", en: "The year's budget is set"}
pay-list: {kk: "Тізім төлеуге берілді", ru: "Список передан к выплате", en: "The list is sent for payment"}
record-payment: {kk: "Төлем белгіленді", ru: "Выплата отмечена", en: "The payment is recorded"}
record-sent-back: {kk: "Банктің ақшаны қайтарғаны жазылды", ru: "Возврат из банка записан", en: "The bank's return is recorded"}
stop-right: {kk: "Құқық тоқтатылды", ru: "Действие прекращено", en: "The entitlement is ended"}
stop-payments: {kk: "Төлемдер тоқтатылды", ru: "Выплаты прекращены", en: "The payments are stopped"}
record-return: {kk: "Ақшаның қайтарылғаны жазылды", ru: "Возврат денег записан", en: "The repayment is recorded"}
vote: {kk: "Дауысыңыз жазылды", ru: "Ваш голос записан", en: "Your vote is recorded"}
recuse: {kk: "Бұл мәселе бойынша дауыс бермейсіз", ru: "Самоотвод записан", en: "Your recusal is recorded"}
close-vote: {kk: "Дауыс беру қорытындысы шығарылды", ru: "Итог голосования подведён", en: "The vote is closed"}
draw-protocol: {kk: "Хаттама ресімделді", ru: "Протокол оформлен", en: "The protocol is drawn up"}
sign-protocol: {kk: "Хаттамаға қол қойдыңыз", ru: "Вы подписали протокол", en: "You have signed the protocol"}
record-not-signed: {kk: "Қол қойылмайтыны белгіленді", ru: "Отмечено, что подписи не будет", en: "The missing signature is recorded"}
approve-protocol: {kk: "Хаттама бекітілді", ru: "Протокол утверждён", en: "The protocol is approved"}
correct-roll-call: {kk: "Қатысушылар тізімі түзетілді", ru: "Список присутствующих исправлен", en: "The attendance is corrected"}
correct-note: {kk: "Талқылау жазбасы түзетілді", ru: "Запись обсуждения исправлена", en: "The record of the discussion is corrected"}
correct-vote: {kk: "Дауыс түзетілді", ru: "Голос исправлен", en: "The vote is corrected"}
correct-reasons: {kk: "Шешімнің түсіндірмесі түзетілді", ru: "Объяснение решения исправлено", en: "The explanation is corrected"}
sign-contract: {kk: "Шартқа қол қойдыңыз", ru: "Вы подписали договор", en: "You have signed the contract"}
record-signature: {kk: "Өтініш берушінің қолы енгізілді", ru: "Подпись заявителя внесена", en: "The applicant's signature is recorded"}
decline-contract: {kk: "Шарттан бас тарту жазылды", ru: "Отказ от договора записан", en: "The contract is declined"}
close-case: {kk: "Іс шартсыз жабылды", ru: "Дело закрыто без договора", en: "The case is closed without a contract"}
prepare-result: {kk: "Нәтиже құжаттары дайындалды", ru: "Документы о решении подготовлены", en: "The decision documents are prepared"}
sign-result: {kk: "Нәтижеге қол қойдыңыз", ru: "Вы подписали результат", en: "You have signed the result"}
register-result: {kk: "Шығыс құжаттары тіркелді", ru: "Исходящие документы зарегистрированы", en: "The documents are entered in the register"}
grant-service: {kk: "Оң шешім қабылданды", ru: "Положительное решение принято", en: "The service is granted"}
grant-instead: {kk: "Шешім түзетілді, қызмет көрсетіледі", ru: "Решение исправлено на положительное", en: "The decision is corrected to a grant"}
intend-refusal: {kk: "Алдын ала шешім жасалды", ru: "Предварительное решение составлено", en: "The refusal is announced"}
intend-refusal-again: {kk: "Жаңа алдын ала шешім жасалды", ru: "Составлено новое предварительное решение", en: "The refusal is announced anew"}
record-delivery: {kk: "Табыс етілген күн жазылды", ru: "День вручения записан", en: "The day of delivery is recorded"}
object: {kk: "Қарсылығыңыз тіркелді", ru: "Ваше возражение получено", en: "Your objection is received"}
waive-hearing: {kk: "Қарсылығыңыз жоқ екені жазылды", ru: "Записано, что Вы не возражаете", en: "It is recorded that you have no objections"}
record-objection: {kk: "Қарсылық тіркелді", ru: "Возражение зарегистрировано", en: "The objection is recorded"}
record-waiver: {kk: "Тыңдаудан бас тарту тіркелді", ru: "Отказ от заслушивания зарегистрирован", en: "The waiver is recorded"}
refuse-instead: {kk: "Шешім бас тартуға өзгертілді", ru: "Решение исправлено на отказ", en: "The decision is corrected to a refusal"}
refuse-service: {kk: "Бас тарту туралы шешім қабылданды", ru: "Решение об отказе принято", en: "The service is refused"}
issue-result: {kk: "Нәтиженің берілгені жазылды", ru: "Выдача результата записана", en: "The result is issued"}
notify: {kk: "Шешім туралы хабарлау жазылды", ru: "Уведомление о решении записано", en: "The notice of the decision is recorded"}
confirm-code: {kk: "Кабинет коды расталды", ru: "Код для кабинета подтверждён", en: "The code for the cabinet is confirmed"}
confirm-account-name: {kk: "Жаңа аты-жөн расталды", ru: "Новое имя подтверждено", en: "The new name is confirmed"}
decline-counter-request: {kk: "Кабинетті өзгертуден бас тартылды", ru: "Изменение кабинета отклонено", en: "The change to the account is declined"}
open-evaluations: {kk: "Жыл ашылды", ru: "Год открыт", en: "The year is opened"}
register-body: {kk: "Орган қосылды", ru: "Орган добавлен", en: "The body is added"}
rename-body: {kk: "Атауы түзетілді", ru: "Название исправлено", en: "The name is corrected"}
import-table: {kk: "Кесте жүктелді", ru: "Таблица загружена", en: "The table is imported"}
enter-organisation: {kk: "Ұйым енгізілді", ru: "Организация внесена", en: "The organisation is entered"}
report-facts: {kk: "Мәліметтер сақталды", ru: "Сведения сохранены", en: "The facts are saved"}
settle-fact: {kk: "Таңдауыңыз жазылды", ru: "Ваш выбор записан", en: "Your choice is recorded"}
leave-out: {kk: "Ұйым есептен шығарылды", ru: "Организация исключена из подсчёта", en: "The organisation is excluded"}
count-again: {kk: "Ұйым есепке қайтарылды", ru: "Организация возвращена в подсчёт", en: "The organisation is included again"}
close-reporting: {kk: "Мәлімет жинау жабылды", ru: "Сбор сведений закрыт", en: "The reporting is closed"}
compute-points: {kk: "Балдар есептелді", ru: "Баллы рассчитаны", en: "The points are computed"}
send-sheet: {kk: "Парақ органға жіберілді", ru: "Лист направлен органу", en: "The sheet is sent to the body"}
agree-to-sheet: {kk: "Келісіміңіз жазылды", ru: "Ваше согласие записано", en: "Your agreement is recorded"}
object-to-sheet: {kk: "Қарсылығыңыз жазылды", ru: "Ваше возражение записано", en: "Your objection is recorded"}
answer-objection: {kk: "Жауабыңыз жазылды", ru: "Ваш ответ записан", en: "Your answer is recorded"}
approve-sheet: {kk: "Парақ бекітілді", ru: "Лист утверждён", en: "The sheet is approved"}
take-up-again: {kk: "Бағалау қайта ашылды", ru: "Оценка открыта снова", en: "The evaluation is reopened"}
give-up-file: {kk: "Аяқталмаған жүктеу тоқтатылды", ru: "Незаконченная загрузка отменена", en: "The unfinished import is abandoned"}
confirm-request: {kk: "Сіз сұрауды растадыңыз", ru: "Вы подтвердили запрос", en: "You have confirmed the request"}
reject-request: {kk: "Сұрау орындалмайды", ru: "Запрос не будет выполнен", en: "The request will not be carried out"}
choose-cash: {kk: "Қолма-қол ақшамен төлеу таңдалды", ru: "Выбрана выплата наличными", en: "Payment in cash is chosen"}
draw-pay-list: {kk: "Төлем тізімі жасалды", ru: "Платёжный список составлен", en: "The pay list is drawn up"}
tell-circumstance: {kk: "Тоқтату негізі жазылды", ru: "Основание прекращения записано", en: "The ground for stopping payments is recorded"}
send-registry: {kk: "Тізілім кестесі өңделді", ru: "Таблица из реестра обработана", en: "The registry's table is processed"}
lift-circumstance: {kk: "Тоқтату негізі алып тасталды", ru: "Основание прекращения снято", en: "The ground for stopping payments is lifted"}
take-stop-back: {kk: "Тоқтатудың күші жойылды", ru: "Прекращение отменено", en: "The stop is undone"}
take-return-back: {kk: "Қайтару туралы жазбаның күші жойылды", ru: "Запись о возврате отменена", en: "The repayment entry is undone"}
name-account: {kk: "Банк шоты жазылды", ru: "Счёт в банке записан", en: "The bank account is recorded"}
hand-over: {kk: "Заттай берілгені белгіленді", ru: "Выдача отмечена", en: "The handover is recorded"}
record-share-sent-back: {kk: "Банктің ақшаны қайтарғаны жазылды", ru: "Возврат из банка записан", en: "The bank's return is recorded"}
take-over-act: {kk: "Регламент өңіріңізге енгізілді", ru: "Регламент введён в вашем регионе", en: "The regulation is introduced in your region"}
set-figure: {kk: "Көрсеткіш енгізілді", ru: "Показатель внесён", en: "The figure is entered"}
import-staff: {kk: "Қызметкерлер қосылды", ru: "Сотрудники добавлены", en: "The staff have been added"}
open-account: {kk: "Адам қосылды", ru: "Человек добавлен", en: "The person is added"}
hold-roles: {kk: "Рөлдер өзгертілді", ru: "Роли изменены", en: "The roles are changed"}
name-reporter: {kk: "Мәлімет беру тапсырылды", ru: "Внесение сведений поручено", en: "The reporter is named"}
give-password-code: {kk: "Код дайын", ru: "Код готов", en: "The code is ready"}
call-otherwise: {kk: "Аты-жөні түзетілді", ru: "Имя исправлено", en: "The name is corrected"}
give-contact: {kk: "Хаттар мекенжайы өзгертілді", ru: "Адрес для писем изменён", en: "The e-mail address is changed"}
form-body: {kk: "Орган құрылды", ru: "Орган создан", en: "The body is formed"}
appoint: {kk: "Тағайындау жазылды", ru: "Назначение записано", en: "The appointment is recorded"}
relieve: {kk: "Міндетінен босату жазылды", ru: "Освобождение от обязанностей записано", en: "The person is relieved"}
reset-second-factor: {kk: "Екінші фактор өшірілді", ru: "Второй фактор сброшен", en: "The second factor is reset"}
complete-contract: {kk: "Деректемелер шартқа енгізілді", ru: "Реквизиты внесены в договор", en: "The contract's requisites are entered"}
write-to-office: {kk: "Хабарламаңыз жіберілді", ru: "Ваше сообщение отправлено", en: "Your message is sent"}
write-to-applicant: {kk: "Хабарлама жіберілді", ru: "Сообщение отправлено", en: "The message is sent"}
request-document: {kk: "Құжат қайта сұратылды", ru: "Документ запрошен заново", en: "The document is requested again"}
replace-documents: {kk: "Жаңа құжат қабылданды", ru: "Новый документ принят", en: "The new document is received"}
ask-question: {kk: "Сұрау жіберілді", ru: "Запрос направлен", en: "The question is sent"}
add-note: {kk: "Жазба сақталды", ru: "Заметка сохранена", en: "The note is saved"}
remove-scan: {kk: "Файл істен алып тасталды", ru: "Файл убран из дела", en: "The file is removed from the case"}
annul-registration: {kk: "Тіркеудің күші жойылды", ru: "Регистрация аннулирована", en: "The registration is annulled"}
cancel-refusal: {kk: "Бас тартудың күші жойылды, өтінім қайта тіркелді", ru: "Отказ отменён, заявка зарегистрирована заново", en: "The refusal is cancelled, and the application is registered again"}
register-again: {kk: "Өтінім дұрыс ЖСН-мен тіркелді", ru: "Заявка зарегистрирована с верным ИИН", en: "The application is registered with the right IIN"}
score: {kk: "Балдарыңыз жазылды", ru: "Ваши баллы записаны", en: "Your points are recorded"}
close-ranking: {kk: "Конкурс қорытындысы шығарылды", ru: "Итоги конкурса подведены", en: "The ranking is closed"}
add-points: {kk: "Қосымша балл жазылды", ru: "Дополнительные баллы записаны", en: "The added points are recorded"}
correct-points: {kk: "Балдар түзетілді", ru: "Баллы исправлены", en: "The points are corrected"}
announce-vote: {kk: "Алдын ала шешім өтініш берушіге жіберілді", ru: "Предварительное решение направлено заявителю", en: "The vote is announced to the applicant"}
answer-objections: {kk: "Жауап жазылды", ru: "Ответ записан", en: "The answer is recorded"}
defer-item: {kk: "Мәселе келесі отырысқа қалдырылды", ru: "Вопрос перенесён на другое заседание", en: "The item is left to another sitting"}
vote-again: {kk: "Бұрынғы дауыстар өшірілді, қайта дауыс беруге болады", ru: "Прежние голоса сняты, можно голосовать заново", en: "The earlier votes are cleared, and the item is open again"}
send-back: {kk: "Іс комиссияға қайтарылды", ru: "Дело возвращено в комиссию", en: "The case is sent back to the commission"}
add-dissent: {kk: "Ерекше пікіріңіз қосылды", ru: "Ваше особое мнение добавлено", en: "Your dissenting opinion is added"}
add-protocol-scan: {kk: "Скан сақталды", ru: "Скан сохранён", en: "The scan is stored"}
record-paper-approval: {kk: "Бекіту енгізілді, скан сақталды", ru: "Утверждение внесено, скан сохранён", en: "The approval is recorded, and the scan is stored"}
appoint-by-name: {kk: "Тағайындау жазылды", ru: "Назначение записано", en: "The appointment is recorded"}
record-paper-signatures: {kk: "Қолдар енгізілді, скан сақталды", ru: "Подписи внесены, скан сохранён", en: "The signatures are recorded, and the scan is stored"}
mail-result: {kk: "Нәтиже эл. поштаға жіберіледі", ru: "Результат придёт на эл. почту", en: "The result will be sent by e-mail"}
stop-mailing-result: {kk: "Нәтиже эл. поштаға жіберілмейді", ru: "Результат не будет отправлен на эл. почту", en: "The result will not be sent by e-mail"}
turn-away: {kk: "Топтаманың қайтарылғаны жазылды", ru: "Возврат пакета записан", en: "The incomplete package is recorded"}
list-missing-documents: {kk: "Тізім дайын", ru: "Перечень готов", en: "The list is ready"}
