# Captions for the steps of an example case in the demonstration, by kind of step.
register: {kk: "Құжаттар қабылданып, тіркеледі", ru: "Документы принимают и регистрируют", en: "The documents are received and registered"}
assign: {kk: "Орындаушы тағайындалады", ru: "Назначают исполнителя", en: "An executor is assigned"}
check: {kk: "Құжаттар тексеріледі", ru: "Документы проверяют", en: "The documents are checked"}
ask-for-corrections: {kk: "Өтініш берушіден құжатты түзету сұралады", ru: "Заявителя просят исправить документ", en: "The applicant is asked to correct a document"}
correct-package: {kk: "Түзетілген құжат тапсырылады", ru: "Исправленный документ сдают", en: "The corrected document is handed in"}
send: {kk: "Материалдар сараптамаға жіберіледі", ru: "Материалы уходят на экспертизу", en: "The materials are sent for expert review"}
bring: {kk: "Өтініш беруші сұралған құжатты әкеледі", ru: "Заявитель приносит документ, о котором просили", en: "The applicant brings the requested documents"}
examine: {kk: "Сарапшылар жобаны бағалайды", ru: "Эксперты оценивают проект", en: "Experts assess the project"}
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
withdraw: {kk: "Өтініш беруші өтінімін қайтарып алады", ru: "Заявитель отзывает заявку", en: "The applicant withdraws the application"}
decline: {kk: "Өтініш беруші шарттан бас тартады", ru: "Заявитель отказывается от договора", en: "The applicant declines the contract"}
close: {kk: "Қол қойылмаған шарт бойынша іс жабылады", ru: "Дело закрывают: договор не подписан", en: "The case is closed, since the contract wasn't signed"}
overdue: {kk: "Мерзім өтеді, ешкім ештеңе істемейді", ru: "Срок проходит, никто ничего не делает", en: "The deadline passes without any action"}
failed: {kk: "Іс әрі қарай жүрмеді. Қайта бастап көріңіз.", ru: "Дело дальше не пошло. Начните заново.", en: "The case could not continue. Start it again."}
