# Display names of the integration events, shown in a case's history.
EditionPublished: {kk: Регламент жарияланды, ru: Опубликован регламент, en: The regulation was published}
CalendarAmended: {kk: Жұмыс күнтізбесі өзгертілді, ru: Рабочий календарь изменён, en: The working calendar was amended}
CalendarPublished: {kk: Күнтізбе жарияланды, ru: Опубликован календарь, en: The calendar was published}
ApplicationRegistered: {kk: Өтініш тіркелді, ru: Заявление зарегистрировано, en: The application was registered}
RegistrationCorrected: {kk: Тіркеудегі қате түзетілді, ru: Исправлена ошибка в регистрации, en: A mistake in the registration was corrected}
CorrectionsAsked: {kk: Құжаттарды түзету сұралды, ru: Запрошено исправление документов, en: Corrected documents were requested}
PackageCorrected: {kk: Түзетілген құжаттар тапсырылды, ru: Переданы исправленные документы, en: Corrected documents were handed in}
PapersBrought: {kk: Сұралған құжаттар бойынша жауап, ru: Ответ на запрос документов, en: The request for documents was answered}
ExecutorAssigned: {kk: Орындаушы тағайындалды, ru: Назначен исполнитель, en: The executor was assigned}
AbsencesRecorded: {kk: Орындаушының болмауы жазылды, ru: Записано отсутствие исполнителя, en: An executor's absence was recorded}
ApplicationAdmitted: {kk: Өтініш қарауға жіберілді, ru: Заявление допущено, en: The application was admitted}
ApplicationRefused: {kk: Өтініш қабылданбады, ru: В приёме отказано, en: The application was refused}
MaterialsSent: {kk: Материалдар сараптамаға жіберілді, ru: Материалы направлены на экспертизу, en: The materials were sent for expert review}
ChecklistAnswered: {kk: Тексеру сұрақтарына жауап берілді, ru: Даны ответы на вопросы проверки, en: The questions of the check were answered}
ResultByEmailChosen: {kk: Нәтижені электрондық поштамен алу туралы таңдау жасалды, ru: Сделан выбор о получении результата по электронной почте, en: The applicant chose whether to get the result by e-mail}
ResultCopyOrdered: {kk: Нәтиже электрондық поштамен жіберуге берілді, ru: Результат передан для отправки по электронной почте, en: The result was queued for e-mail}
ResultFileCopied: {kk: Нәтиженің файлы хатқа көшірілді, ru: Файл результата скопирован для письма, en: A file of the result was copied for the e-mail}
MessagePosted: {kk: Хабарлама жазылды, ru: Написано сообщение, en: A message was written}
DocumentReplaced: {kk: Құжат ауыстырылды, ru: Документ заменён, en: A document was replaced}
FileUploaded: {kk: Файл жүктелді, ru: Загружен файл, en: A file was uploaded}
DocumentRemoved: {kk: Қате тіркелген файл алынып тасталды, ru: Убран ошибочно приложенный файл, en: A wrongly attached file was removed}
ComplaintRegistered: {kk: Шағым тіркелді, ru: Зарегистрирована жалоба, en: A complaint was registered}
ComplaintPassedOn: {kk: Шағым жоғары тұрған органға жіберілді, ru: Жалоба направлена в вышестоящий орган, en: The complaint was passed to the higher body}
ComplaintDecisionRetracted: {kk: Шағым бойынша қате жазба жойылды, ru: Ошибочная запись по жалобе отменена, en: A mistaken decision on the complaint was retracted}
ComplaintExtended: {kk: Шағымды қарау мерзімі ұзартылды, ru: Срок рассмотрения жалобы продлён, en: The time to answer the complaint was extended}
ComplaintDecided: {kk: Шағымды қарау аяқталды, ru: Рассмотрение жалобы завершено, en: The complaint has ended}
QuestionAsked: {kk: Басқа органға сұрау жіберілді, ru: Направлен запрос в другой орган, en: A question was sent to another agency}
QuestionAnswered: {kk: Басқа органнан жауап алынды, ru: Получен ответ другого органа, en: Another agency answered a question}
WithdrawalRequested: {kk: Өтінішті кері қайтару сұралды, ru: Запрошен отзыв заявления, en: Withdrawal was requested}
RepresentativeNamed: {kk: Өкіл ауыстырылды, ru: Изменён представитель, en: The representative was changed}
PasswordCodeGiven: {kk: Кабинетке код берілді, ru: Выдан код для кабинета, en: A code for the cabinet was given}
ContactGiven: {kk: Хаттар мекенжайы көрсетілді, ru: Указан адрес для писем, en: An e-mail address was given}
AccountChanged: {kk: Кабинет иесіне өзгеріс туралы хабарланды, ru: Владельцу кабинета сообщено об изменении, en: The holder was told of a change to the account}
OfficialNamed: {kk: Лауазымды адамның аты жазылды, ru: Записано имя должностного лица, en: An official's name was recorded}
ApplicantErased: {kk: Адамның деректері жойылды, ru: Данные человека удалены, en: The person's data were erased}
GrantedSumsKept: {kk: Тағайындалған сомалар есеп үшін сақталды, ru: Назначенные суммы сохранены для отчёта, en: Granted sums were kept for the report}
ExpertsNamed: {kk: Сарапшылар тағайындалды, ru: Назначены эксперты, en: The experts were assigned}
ExpertAnswered: {kk: Сарапшы жауап берді, ru: Эксперт дал ответ, en: An expert answered}
ExpertiseConcluded: {kk: Сараптама қорытындысы ұсынылды, ru: Представлено заключение экспертизы, en: The conclusion was filed}
ExpertiseCorrected: {kk: Сараптама қорытындысы түзетілді, ru: Исправлено заключение экспертизы, en: The conclusion was corrected}
PapersPassedOn: {kk: Құжаттар әрі қарай жіберілді, ru: Документы переданы дальше, en: The documents were forwarded}
ReportCorrected: {kk: Лауазымды адамның қорытындысы түзетілді, ru: Заключение должностного лица исправлено, en: A report was corrected}
ReportFiled: {kk: Қорытынды берілді, ru: Дано заключение, en: A report was filed}
SittingScheduled: {kk: Отырыс тағайындалды, ru: Назначено заседание, en: The sitting was scheduled}
SittingCancelled: {kk: Отырыс болмайды, ru: Заседание отменено, en: The sitting was cancelled}
ApplicationScheduled: {kk: Өтініш күн тәртібіне енгізілді, ru: Заявление включено в повестку, en: The application was put on the agenda}
ApplicationUnscheduled: {kk: Өтініш күн тәртібінен алынды, ru: Заявление снято с повестки, en: The application was taken off the agenda}
SittingHeld: {kk: Өтініш отырыста талқыланды, ru: Заявление обсуждено на заседании, en: The sitting discussed the application}
ApplicationDecided: {kk: Дауыс беру аяқталды, ru: Голосование завершено, en: The vote was closed}
VoteReopened: {kk: Қайта дауыс беру тағайындалды, ru: Назначено повторное голосование, en: The vote was reopened}
ApplicationSentBack: {kk: Қайта қарауға қайтарылды, ru: Возвращено на повторное рассмотрение, en: The application was sent back to be heard again}
RevocationIntended: {kk: "Берілгеннің күшін жою ниеті хабарланды", ru: "Объявлено о намерении отменить назначенное", en: "A cancellation of the grant was announced"}
DebtDisputeChanged: {kk: "Басқа істегі шағымға байланысты қарыздың мәртебесі өзгерді", ru: "Статус долга изменился из-за жалобы в другом деле", en: "A complaint in another case changed the status of the debt"}
RevocationNoticeDelivered: {kk: "Күшін жою туралы хабарламаның табыс етілген күні жазылды", ru: "Записан день вручения уведомления об отмене", en: "The delivery of the notice of revocation was recorded"}
RevocationDropped: {kk: "Берілгені күшінде қалдырылды", ru: "Назначенное оставлено в силе", en: "The grant was left in force"}
RevocationEffectChanged: {kk: "Күшін жою туралы шешімнің төлемдерге әсері өзгерді", ru: "Изменилось действие решения об отмене на выплаты", en: "The effect of a cancellation on the payments changed"}
GrantRevoked: {kk: "Берілгеннің күші жойылды", ru: "Назначенное отменено", en: "The grant was cancelled"}
DemandIntended: {kk: "Талап қою ниеті хабарланды", ru: "Объявлено о намерении предъявить требование", en: "A demand was announced"}
RepaymentDemanded: {kk: "Алушыға талап қойылды", ru: "Получателю предъявлено требование", en: "A demand was made of the recipient"}
DemandWithdrawn: {kk: "Талап кері қайтарып алынды", ru: "Требование отозвано", en: "The demand was withdrawn"}
DemandApplied: {kk: "Талап бойынша есеп айырысу жаңартылды", ru: "Расчёты по требованию обновлены", en: "The balance was updated for a demand"}
ObligationReminded: {kk: "Алушыға есеп туралы ескертілді", ru: "Получателю напомнили об отчёте", en: "The recipient was reminded of a report"}
ObligationReported: {kk: "Міндеттеме бойынша есеп тапсырылды", ru: "Сдан отчёт по обязательству", en: "A report on an obligation was handed in"}
ObligationReviewed: {kk: "Міндеттеменің орындалуы қаралды", ru: "Рассмотрено исполнение обязательства", en: "An obligation was reviewed"}
ObligationsInherited: {kk: "Бұрынғы істің міндеттемелері ескерілді", ru: "Учтены обязательства из прежнего дела", en: "The obligations of the earlier case were carried over"}
ObligationExtended: {kk: "Есеп мерзімі ұзартылды", ru: "Срок отчёта продлён", en: "The time for a report was extended"}
ImportChanged: {kk: "Істерді көшірудің күйі өзгерді", ru: "Изменилось состояние переноса дел", en: "An import of old work changed"}
SpendingTakenOver: {kk: "Бұрынғы шығыс көшірілді", ru: "Перенесён прежний расход", en: "Money spent earlier was taken over"}
BenefitTakenOver: {kk: "Бұрын тағайындалған көмек көшірілді", ru: "Перенесена ранее назначенная помощь", en: "A benefit granted earlier was taken over"}
ContractTakenOver: {kk: "Бұрын жасалған шарт көшірілді", ru: "Перенесён ранее подписанный договор", en: "A contract signed earlier was taken over"}
DecisionCancelled: {kk: Шешімнің күші жойылды, ru: Решение отменено, en: The decision was cancelled}
GrantReplaced: {kk: Көмек жаңа шешіммен ауыстырылды, ru: Помощь заменена новым решением, en: A new decision replaced the benefit}
GrantReinstated: {kk: Бұрынғы көмек қалпына келтірілді, ru: Прежняя помощь восстановлена, en: The earlier benefit goes on}
EarlierPaymentsCounted: {kk: Бұрынғы төлемдер есепке алынды, ru: Прежние выплаты зачтены, en: Earlier payments were counted}
ApplicationDetermined: {kk: Лауазымды адам шешім қабылдады, ru: Решение принято должностным лицом, en: An official decided}
ApplicantDetailsGiven: {kk: Мекенжай немесе төлем тәсілі көрсетілді, ru: Указан адрес или способ выплаты, en: The address or the payment details were given}
OfficeDetailsSet: {kk: Мекеменің байланыс деректері көрсетілді, ru: Указаны контакты учреждения, en: An office's details were set}
PaymentDetailsChanged: {kk: Төлем деректемелері өзгерді, ru: Изменены реквизиты для выплаты, en: The payment details were changed}
BenefitEndAnnounced: {kk: Көмектің аяқталатыны еске салынды, ru: Отправлено напоминание об окончании помощи, en: The recipient was reminded that the benefit ends}
PaymentHeld: {kk: Төлем деректемелерді күтіп тұр, ru: Выплата ждёт реквизитов, en: The payment waits for payment details}
PeopleHeld: {kk: Тізімдегі шоты жоқ адамдардың төлемі күтіп тұр, ru: Выплата людям из списка без счёта отложена, en: Listed people without an account stay due}
PaymentMade: {kk: Төлем жіберілді, ru: Выплата отправлена, en: A payment was sent}
PaymentSentBack: {kk: Банк төлемді қайтарды, ru: Банк вернул выплату, en: The bank returned the payment}
PayListDrawn: {kk: Төлем тізімі жасалды, ru: Составлен платёжный список, en: A pay list was drawn up}
PaymentConfirmed: {kk: Төлем расталды, ru: Выплата подтверждена, en: The payment is confirmed}
ContractPaymentReturned: {kk: Шарт бойынша төлем қайтарылды, ru: Платёж по договору возвращён, en: The payment under the contract came back}
ContractBalanceChanged: {kk: "Шарт бойынша есеп өзгерді", ru: "Расчёты по договору изменились", en: "The balance of the contract changed"}
ShareConfirmed: {kk: Қазынашылық тізімдегі адамға төлемді растады, ru: Казначейство подтвердило выплату человеку из списка, en: The treasury confirmed the payment to somebody on the list}
PaymentOrderRead: {kk: Сыртқы ұйым төлем тапсырмасын оқыды, ru: Внешняя организация прочитала платёжное поручение, en: An agency read a payment order}
PaymentReturnCancelled: {kk: Банк қайтарды деген жазбаның күші жойылды, ru: Запись о возврате банком отменена, en: The record of a returned payment was cancelled}
PaymentHoldLifted: {kk: Шотты қайта пайдалануға болады, ru: Счёт снова можно использовать, en: The account can be used again}
PaymentWithheld: {kk: "Борыш төлемнен ұсталды", ru: "Долг удержан из выплаты", en: "A debt was withheld from a payment"}
DebtWrittenOff: {kk: "Борыш есептен шығарылды", ru: "Долг списан", en: "A debt was written off"}
DebtClaimed: {kk: "Борышты қайтару талап етілді", ru: "Долг предъявлен к возврату", en: "A debt was claimed"}
RepaymentCancelled: {kk: Қайтару туралы жазбаның күші жойылды, ru: Запись о возврате денег отменена, en: The record of a repayment was cancelled}
BenefitReviewChanged: {kk: Көмекті қайта қарау басталды не аяқталды, ru: Пересмотр помощи начат или завершён, en: A review of a benefit began or ended}
BenefitRecalculated: {kk: Көмек мөлшері қайта есептелді, ru: Размер помощи пересчитан, en: The benefit was recalculated}
ReductionIntended: {kk: Көмекті азайту ниеті хабарланды, ru: Объявлено о намерении уменьшить помощь, en: A reduction of the benefit was announced}
StandingChanged: {kk: Төлемдер қайта есептелді, ru: Выплаты пересчитаны, en: The payments were recalculated}
GrantStopped: {kk: Төлем тоқтатылды, ru: Выплаты прекращены, en: The payments were stopped}
GrantResumed: {kk: Қате тоқтатудың күші жойылды, ru: Ошибочное прекращение отменено, en: A mistaken stop was undone}
ShareChanged: {kk: Тізімдегі адамның төлемі өзгерді, ru: Изменилась выплата человеку из списка, en: The payment to somebody on the list changed}
MoneyReturned: {kk: Артық ақша қайтарылды, ru: Излишне выплаченное возвращено, en: An overpayment was repaid}
ProtocolDrawn: {kk: Хаттама ресімделді, ru: Протокол оформлен, en: The protocol was drawn up}
ProtocolReopened: {kk: Хаттама түзетуге ашылды, ru: Протокол открыт для исправления, en: The protocol was reopened}
ProtocolSigned: {kk: Хаттамаға қол қою, ru: Подпись под протоколом, en: "A member's signature, or its absence, was recorded"}
ProtocolApproved: {kk: Хаттама бекітілді, ru: Протокол утверждён, en: The protocol was approved}
ContractDrawn: {kk: Шарт жасалды, ru: Договор составлен, en: The contract was drawn up}
ContractPartySigned: {kk: Бір тарап шартқа қол қойды, ru: Одна из сторон подписала договор, en: One party signed the contract}
ContractSigned: {kk: Шартқа барлық тарап қол қойды, ru: Договор подписан всеми, en: All parties have signed the contract}
ContractDeclined: {kk: Өтініш беруші шарттан бас тартты, ru: Заявитель отказался от договора, en: The applicant declined the contract}
CaseClosed: {kk: Іс шартсыз жабылды, ru: Дело закрыто без договора, en: The case was closed without a contract}
ResultPrepared: {kk: Нәтиже құжаттары дайындалды, ru: Документы о решении подготовлены, en: The decision documents were prepared}
ResultSigned: {kk: Нәтижеге қол қойылды, ru: Результат подписан, en: The result was signed}
ResultRegistered: {kk: Нәтиже тіркелді, ru: Результат зарегистрирован, en: The result was registered}
ResultIssued: {kk: Нәтиже өтініш берушіге берілді, ru: Результат выдан заявителю, en: The applicant was given the result}
ApplicantNotified: {kk: Өтініш берушіге хабарлама ресімделді, ru: Оформлено уведомление заявителю, en: A notice to the applicant was issued}
ActionEscalated: {kk: Мерзімнің өткені басшыға хабарланды, ru: Руководителю сообщено о просрочке, en: The head was notified of a missed deadline}
EscalationWithdrawn: {kk: Мерзім өтті деген хабар қайтарылды, ru: Сообщение о просрочке отозвано, en: The notice of a missed deadline was withdrawn}
ActionDueSoon: {kk: Мерзім аяқталуға жақын екені ескертілді, ru: Напомнено о близком сроке, en: A deadline reminder was sent}
NoticeShown: {kk: Хабарлама жеке кабинетте қолжетімді, ru: Уведомление доступно в личном кабинете, en: The notice can be read in the cabinet}
EarlyDecisionKept: {kk: Мерзімінен бұрын қабылданған шешім күшінде қалдырылды, ru: Преждевременное решение оставлено в силе, en: An early decision was kept}
NoticeHandedOver: {kk: Хабарламаны тапсыру туралы жазба, ru: Запись о вручении уведомления, en: The hand-over of a notice was recorded}
SmsAccepted: {kk: SMS шлюзге берілді, ru: SMS передано шлюзу, en: The gateway accepted the SMS}
SmsDelivered: {kk: SMS жеткізілді, ru: SMS доставлено, en: The SMS was delivered}
SmsNotDelivered: {kk: SMS жеткізілмеді, ru: SMS не доставлено, en: The SMS was not delivered}
NoticeDelivered: {kk: Хат пошта серверіне берілді, ru: Письмо передано почтовому серверу, en: The e-mail was handed to the mail server}
NoticeNotDelivered: {kk: Хат жіберілмеді, ru: Письмо не удалось отправить, en: The e-mail couldn't be sent}
ConvocationDelivered: {kk: Отырысқа шақыру жіберілді, ru: Приглашение на заседание отправлено, en: An e-mail about the sitting was sent}
ConvocationNotDelivered: {kk: Отырысқа шақыру жіберілмеді, ru: Приглашение на заседание не отправлено, en: An e-mail about the sitting couldn't be sent}
SheetSent: {kk: Бағалау парағы қарсылық білдіруге ашылды, ru: Оценочный лист открыт для возражений, en: The sheet was opened for objections}
SheetRecipientsNamed: {kk: Парақ туралы хат алушылар анықталды, ru: Определены получатели письма о листе, en: The recipients of the e-mail about a sheet were named}
SheetMailed: {kk: Органға парақ туралы хат жіберілді, ru: Органу отправлено письмо о листе, en: The body was e-mailed about its sheet}
EvaluationApproved: {kk: Бағалау бекітілді, ru: Оценка утверждена, en: The evaluation was approved}
ApplicationWithdrawn: {kk: Өтініш кері қайтарылды, ru: Заявление отозвано, en: The application was withdrawn}
WithdrawalDeclined: {kk: Кері қайтару кеш сұралды, ru: Отзыв запрошен слишком поздно, en: Withdrawal was requested too late}
RefusalIntended: {kk: Бас тарту туралы алдын ала шешім жіберілді, ru: Направлено предварительное решение об отказе, en: A refusal was announced}
AnnouncementDelivered: {kk: Алдын ала шешімнің табыс етілген күні жазылды, ru: Записан день вручения предварительного решения, en: The delivery of the preliminary decision was recorded}
ApplicantObjected: {kk: Өтініш беруші қарсылық білдірді, ru: Заявитель представил возражение, en: The applicant objected}
HearingWaived: {kk: Өтініш беруші тыңдаудан бас тартты, ru: Заявитель отказался от заслушивания, en: The applicant waived the hearing}
CaseSuspended: {kk: Іс тоқтатыла тұрды, ru: Дело приостановлено, en: The case was suspended}
CaseResumed: {kk: Іс жалғасты, ru: Дело возобновлено, en: The case was resumed}
TermExtended: {kk: Мерзім ұзартылды, ru: Срок продлён, en: The time limit was extended}
PeopleProposed: {kk: Адамдар тізімі ұсынылды, ru: Предложен список людей, en: A list of people was proposed}
PeopleListed: {kk: Тізімнің бір бөлігі жазылды, ru: Записана часть списка, en: A part of the list was recorded}
NamesDisclosed: {kk: Сыртқы ұйымға дербес деректер берілді, ru: Внешней организации переданы персональные данные, en: Another agency was given personal data}
ErasurePassedOn: {kk: Ұйымға деректердің жойылғаны туралы хабар дайындалды, ru: Для организации подготовлено сообщение об удалении данных, en: A notice of an erasure was prepared for an agency}
PersonStruck: {kk: Адам тізімнен шығарылды, ru: Человек исключён из списка, en: A person was removed from the list}
PeopleGranted: {kk: Тізімдегі адамдарға көмек тағайындалды, ru: Людям из списка назначена помощь, en: The people on the list were granted the benefit}
ListRecalculated: {kk: Тізім түзетілген АЕК бойынша қайта есептелді, ru: Список пересчитан по исправленному МРП, en: The list was recalculated at the corrected MCI}
PeopleRecalculated: {kk: Тізімдегі адамдарға айырма есептелді, ru: Людям из списка начислена разница, en: Listed people were granted the difference}
ListPaid: {kk: Тізім төлеуге берілді, ru: Список передан к выплате, en: The list was sent for payment}
FigureSet: {kk: Есептік көрсеткіш енгізілді, ru: Внесён расчётный показатель, en: A figure was entered}
CabinetAccessChanged: {kk: Кабинетке қолжетімділік өзгерді, ru: Изменился доступ к кабинету, en: Access to the cabinet changed}
ContactsLimited: {kk: Хаттар мекенжайларының қолданылуы шектелді, ru: Ограничено использование адресов для писем, en: The use of e-mail addresses was limited}
PolicySet: {kk: Бақылау ережесі қосылды немесе өшірілді, ru: Правило контроля включено или выключено, en: A policy was switched on or off}
ActPapersPublished: {kk: Актінің өз құжат үлгілері жарияланды, ru: Опубликованы собственные шаблоны акта, en: An act's own document templates were published}
NewWorkDelivered: {kk: Лауазымды тұлғаға жаңа жұмыс туралы хат жіберілді, ru: Должностному лицу отправлено письмо о новых делах, en: An official was e-mailed about new work}
NewWorkNotDelivered: {kk: Жаңа жұмыс туралы хат жіберілмеді, ru: Письмо о новых делах не удалось отправить, en: The e-mail about new work couldn't be sent}
