# The register of applications: its outcomes, and the title and column headings of its export.
running: {kk: Жұмыста, ru: В работе, en: In progress}
granted: {kk: Мақұлданды, ru: Одобрено, en: Granted}
refused: {kk: Бас тартылды, ru: Отказано, en: Refused}
withdrawn: {kk: Кері қайтарылды, ru: Отозвано, en: Withdrawn}
total: {kk: Қызмет көрсетудің жалпы мерзімі, ru: Общий срок оказания услуги, en: Total time limit of the service}
title: {kk: Өтініштер журналы, ru: Журнал заявлений, en: Register of applications}
applicant: {kk: Өтініш беруші, ru: Заявитель, en: Applicant}
number: {kk: Нөмірі, ru: Номер, en: Number}
received: {kk: Қабылданған күні, ru: Дата приёма, en: Date of receipt}
service: {kk: Қызмет, ru: Услуга, en: Service}
unit: {kk: Елді мекен, ru: Населённый пункт, en: Settlement}
about: {kk: Өтініштің мәні, ru: Суть обращения, en: Subject}
step: {kk: Сатысы немесе нәтижесі, ru: Этап или итог, en: Step or outcome}
executor: {kk: Орындаушы, ru: Исполнитель, en: Executor}
due: {kk: Мерзімі, ru: Срок, en: Deadline}
missed: {kk: Бұзылған мерзімдер саны, ru: Нарушено сроков, en: Time limits missed}
sum: {kk: "Сомасы, теңге", ru: "Сумма, тенге", en: "Sum, tenge"}
revoked-sum: {kk: "Оның ішінде күші жойылғаны, теңге", ru: "Из них отменено, тенге", en: "Of that cancelled, tenge"}
revoked: {kk: "Жалған құжаттарға байланысты күші жойылды", ru: "Отменено из-за ложных документов", en: "Cancelled for false documents"}
anew-of: {kk: "{number} бойынша шешімнің күші жойылып, іс қайта ашылды", ru: "Повторно: решение по делу {number} отменено", en: "Anew: the decision in {number} was cancelled"}
in-hearing: {kk: Тыңдау жүріп жатыр, ru: Идёт заслушивание, en: Hearing in progress}
open-complaint: {kk: Шағым қаралып жатыр, ru: Рассматривается жалоба, en: Complaint pending}
# The institute's register.
examinations: {kk: Сараптамалар журналы, ru: Журнал экспертиз, en: Register of examinations}
examination-received: {kk: Келіп түскен күні, ru: Дата поступления, en: Date of arrival}
examination-ended: {kk: Аяқталған күні, ru: Дата завершения, en: Date of completion}
lead: {kk: Жетекші сарапшы, ru: Ведущий эксперт, en: Leading expert}
experts: {kk: Сарапшылар, ru: Эксперты, en: Experts}
answered: {kk: Пікір бергендер, ru: Дали заключение, en: Gave an opinion}
to-name: {kk: Сарапшылар тағайындалмаған, ru: Эксперты не назначены, en: No experts yet}
under-way: {kk: Сараптама жүріп жатыр, ru: Идёт экспертиза, en: Being examined}
concluded: {kk: Қорытынды берілді, ru: Заключение представлено, en: Concluded}
closed: {kk: Қорытындысыз аяқталды, ru: Завершено без заключения, en: Ended without a conclusion}
recommended: {kk: Қолдау ұсынылды, ru: Рекомендовано, en: Recommended}
not-recommended: {kk: Қолдау ұсынылмады, ru: Не рекомендовано, en: Not recommended}
