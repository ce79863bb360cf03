# Captions for the steps of an example case in the demonstration, by kind of step.
register: {kk: "Құжаттар қабылданып, тіркеледі", ru: "Документы принимают и регистрируют", en: "The documents are received and registered"}
assign: {kk: "Орындаушы тағайындалады", ru: "Назначают исполнителя", en: "An executor is assigned"}
check: {kk: "Құжаттар тексеріледі", ru: "Документы проверяют", en: "The documents are checked"}
ask-for-corrections: {kk: "Өтініш берушіден құжатты түзету сұралады", ru: "Заявителя просят исправить документ", en: "The applicant is asked to correct a document"}
correct-package: {kk: "Түзетілген құжат тапсырылады", ru: "Исправленный документ сдают", en: "The corrected document is handed in"}
send: {kk: "Материалдар сараптамаға жіберіледі", ru: "Материалы уходят на экспертизу", en: "The materials are sent for expert review"}
bring: {kk: "Өтініш беруші сұралған құжатты әкеледі", ru: "Заявитель приносит документ, о котором просили", en: "The applicant brings the requested documents"}
examine: {kk: "Сарапшылар жобаны бағалайды", ru: "Эксперты оценивают проект", en: "Experts assess the project"}
name-experts: {kk: "Институт сарапшыларды тағайындайды", ru: "Институт назначает экспертов", en: "The institute names its experts"}
give-opinions: {kk: "Әр сарапшы өз пікірін береді", ru: "Каждый эксперт даёт своё заключение", en: "Each expert gives an opinion"}
conclude: {kk: "Жетекші сарапшы қорытындыға қол қояды", ru: "Ведущий эксперт подписывает заключение", en: "The lead expert signs the conclusion"}
pay-contract: {kk: "Грант төленеді", ru: "Грант выплачивают", en: "The grant is paid"}
pass-on: {kk: "Құжаттар келесі лауазымды адамға жіберіледі", ru: "Документы передают дальше", en: "The documents are forwarded to the next office"}
inquire: {kk: "Құжаттардың толықтығы қаралады", ru: "Смотрят, все ли документы на месте", en: "An official checks whether a document is missing"}
compute-income: {kk: "Отбасының орташа табысы есептеледі", ru: "Считают среднедушевой доход семьи", en: "The household's income per person is calculated"}
report: {kk: "Лауазымды адам тексеріп, қорытынды береді", ru: "Должностное лицо проводит проверку и даёт заключение", en: "An official investigates and files a report"}
determine: {kk: "Лауазымды адам шешім қабылдайды", ru: "Должностное лицо принимает решение", en: "An official decides"}
convene: {kk: "Отырыс тағайындалады", ru: "Назначают заседание", en: "A sitting is convened"}
sit: {kk: "Отырыс ашылып, қатысушылар белгіленеді", ru: "Заседание открывают и отмечают присутствующих", en: "The sitting begins and the roll is called"}
decide: {kk: "Мүшелер дауыс береді", ru: "Члены голосуют", en: "The members vote"}
draw-protocol: {kk: "Хаттама ресімделеді", ru: "Оформляют протокол", en: "The protocol is drawn up"}
sign-protocol: {kk: "Мүшелер хаттамаға қол қояды", ru: "Члены подписывают протокол", en: "The members sign the protocol"}
approve-protocol: {kk: "Төраға хаттаманы бекітеді", ru: "Председатель утверждает протокол", en: "The chair approves the protocol"}
notify: {kk: "Өтініш берушіге шешім хабарланады", ru: "Заявителю сообщают решение", en: "The applicant is notified of the decision"}
pay: {kk: "Тізімдегілерге төленеді", ru: "Деньги выплачивают всем в списке", en: "Everybody on the list is paid"}
prepare-result: {kk: "Нәтиже дайындалады", ru: "Готовят результат", en: "The result is prepared"}
sign-result: {kk: "Нәтижеге қол қойылады", ru: "Результат подписывают", en: "The result is signed"}
register-result: {kk: "Нәтиже тізілімге енгізіледі", ru: "Результат вносят в реестр", en: "The result is entered in the register"}
issue: {kk: "Нәтиже өтініш берушіге беріледі", ru: "Результат выдают заявителю", en: "The result is given to the applicant"}
sign-contract: {kk: "Шартқа қол қойылады", ru: "Подписывают договор", en: "The contract is signed"}
withdraw: {kk: "Өтініш беруші өтінішін қайтарып алады", ru: "Заявитель отзывает заявление", en: "The applicant withdraws the application"}
decline: {kk: "Өтініш беруші шарттан бас тартады", ru: "Заявитель отказывается от договора", en: "The applicant declines the contract"}
close: {kk: "Қол қойылмаған шарт бойынша іс жабылады", ru: "Дело закрывают: договор не подписан", en: "The case is closed, since the contract wasn't signed"}
overdue: {kk: "Мерзім өтеді, ешкім ештеңе істемейді", ru: "Срок проходит, никто ничего не делает", en: "The deadline passes without any action"}
failed: {kk: "Іс әрі қарай жүрмеді. Қайта бастап көріңіз.", ru: "Дело дальше не пошло. Начните заново.", en: "The case could not continue. Start it again."}
intend-refusal: {kk: "Өтініш берушіге бас тарту ниеті алдын ала хабарланады", ru: "Заявителя предупреждают, что ему собираются отказать", en: "The applicant is warned that a refusal is intended"}
object: {kk: "Өтініш беруші қарсылық білдіреді", ru: "Заявитель возражает", en: "The applicant objects"}
exclude: {kk: "Комиссия өтінішті конкурстан шығарады", ru: "Комиссия исключает заявление из конкурса", en: "The commission excludes the application from the competition"}
waive-hearing: {kk: "Өтініш беруші шешімді күттірмей шығаруды сұрайды", ru: "Заявитель просит решить, не дожидаясь возражений", en: "The applicant asks for the decision without a hearing"}
complain: {kk: "Өтініш беруші шағым береді", ru: "Заявитель подаёт жалобу", en: "The applicant complains"}
decide-complaint: {kk: "Шағым қанағаттандырылады: шешімнің күші жойылып, өтініш қайта қаралады", ru: "Жалобу удовлетворяют: решение отменено, заявление рассматривают заново", en: "The complaint succeeds: the decision is cancelled and the application is considered again"}
score: {kk: "Мүшелер әр жобаға балл қояды", ru: "Члены комиссии ставят баллы каждому проекту", en: "The members give points to each project"}
# Captions of a kind with one outcome, or in one situation.
decide-complaint.dismissed: {kk: "Жоғары тұрған орган шағымды қанағаттандырмайды", ru: "Вышестоящий орган оставляет жалобу без удовлетворения", en: "The higher body dismisses the complaint"}
decide-complaint.unconsidered: {kk: "Шағым қараусыз қалдырылады", ru: "Жалобу оставляют без рассмотрения", en: "The complaint is left unconsidered"}
determine.granted: {kk: "Лауазымды адам өтінішті қанағаттандырады", ru: "Должностное лицо удовлетворяет заявление", en: "An official grants the application"}
determine.refused: {kk: "Лауазымды адам бас тартады", ru: "Должностное лицо отказывает", en: "An official refuses the application"}
decide.by-points: {kk: "Рейтинг шығарылады: ақша жеткенше үздік жобалар жеңеді, қалғандары тыңдалады", ru: "Подводят рейтинг: лучшие побеждают, пока хватает денег, остальных заслушивают", en: "The ranking is closed: the best win while the money lasts, and the others are heard"}
register.with-rivals: {kk: "Өтініш конкурсқа бәсекелестерімен бірге тіркеледі", ru: "Заявление регистрируют на конкурс вместе с соперниками", en: "The application is registered for the competition, and so are its rivals"}
pay.benefit: {kk: "Тиесілі ақша төленеді", ru: "Выплачивают то, что причитается", en: "The money that is due is paid"}
not-allowed: {kk: "{action}, бірақ жүйе бұған жол бермейді", ru: "{action}, но система этого не допускает", en: "{action}, but the system does not allow it"}
not-allowed.not-heard-yet: {kk: "Бас тартуға әлі ерте: өтініш берушіні тыңдау мерзімі өтпегендіктен, жүйе жол бермейді", ru: "Отказывать ещё рано: срок заслушивания не истёк, и система этого не допускает", en: "It is too early to refuse: the hearing still runs, so the system does not allow it"}
hand-in-report: {kk: "Алушы есеп тапсырады", ru: "Получатель сдаёт отчёт", en: "The recipient hands in the report"}
accept-report: {kk: "Орындаушы есепті қабылдайды", ru: "Исполнитель принимает отчёт", en: "The executor accepts the report"}
record-breach: {kk: "Орындаушы бұзушылықты тіркейді", ru: "Исполнитель фиксирует нарушение", en: "The executor records a breach"}
intend-demand: {kk: "Басшы ақшаның бір бөлігін қайтаруды талап ететінін хабарлайды", ru: "Руководитель сообщает, что потребует вернуть часть денег", en: "The head announces a demand for a part of the money"}
demand-repayment: {kk: "Басшы тыңдаудан кейін қайтаруды талап етеді", ru: "После заслушивания руководитель требует возврата", en: "After the hearing, the head demands the money back"}
repay: {kk: "Орындаушы қайтарылған ақшаны тіркейді", ru: "Исполнитель записывает возврат денег", en: "The executor records the repayment"}
