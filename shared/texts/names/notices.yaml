# The kinds of notice whose delivery is recorded, and the sentences of a letter that a clerk hands over.
refusal-hearing: {kk: Бас тарту туралы алдын ала шешім, ru: Предварительное решение об отказе, en: Announcement of a refusal}
revocation-hearing: {kk: Күшін жою туралы алдын ала шешім, ru: Предварительное решение об отмене, en: Announcement of a revocation}
demand-hearing: {kk: "Талап туралы алдын ала шешім", ru: "Предварительное решение о требовании", en: "Announcement of a demand"}
demand: {kk: "Алушыға қойылған талап", ru: "Требование к получателю", en: "Demand on the recipient"}
report: {kk: "Есеп тапсыру туралы сұрау", ru: "Просьба сдать отчёт", en: "Request for a report"}
return: {kk: "Есеп бойынша ақшаны қайтару туралы сұрау", ru: "Просьба вернуть деньги по отчёту", en: "Request to return money by a report"}
reduction-hearing: {kk: Азайту туралы алдын ала шешім, ru: Предварительное решение об уменьшении, en: Announcement of a reduction}
decision: {kk: Өтініш бойынша шешім, ru: Решение по заявлению, en: Decision on the application}
stop: {kk: Көмекті тоқтату, ru: Прекращение помощи, en: Stop of the benefit}
reduction: {kk: Көмекті азайту, ru: Уменьшение помощи, en: Reduction of the benefit}
revocation: {kk: Шешімнің күшін жою, ru: Отмена решения, en: Revocation of the grant}
closure: {kk: Істі шартсыз жабу, ru: Закрытие дела без договора, en: Closure without a contract}
complaint-answer: {kk: Шағымға жауап, ru: Ответ на жалобу, en: Answer to a complaint}
debt: {kk: Ақшаны қайтару талабы, ru: Требование вернуть деньги, en: Claim for repayment}
documents: {kk: Құжаттарды сұрату, ru: Запрос документов, en: Request for documents}
expert-question: {kk: Сарапшының сұрағы, ru: Вопрос эксперта, en: Expert's question}
invitation-to-sign: {kk: Шартқа қол қоюға шақыру, ru: Приглашение подписать договор, en: Invitation to sign the contract}
account: {kk: Шотты сұрату, ru: Запрос счёта, en: Request for an account}
benefit-end: {kk: Көмектің аяқталуы туралы ескерту, ru: Напоминание об окончании помощи, en: Reminder that the benefit ends}
question:
  kk: "Құжат: {document}. Хабарға файл тіркелген (саны: {files}), осы хатқа қоса берілмесе, оны мекемеден алыңыз. Хабар мәтіні: «{text}»"
  ru: "Документ: {document}. К сообщению приложены файлы (всего: {files}); если их нет при этом письме, получите их в учреждении. Текст сообщения: «{text}»"
  en: "Document: {document}. Files belong to the message ({files} in all); if they are not enclosed, get them at the office. The message reads: “{text}”"
review-early-decision: {kk: Мерзімінен бұрын қабылданған шешімді қайта қарау, ru: Пересмотр преждевременного решения, en: Review of an early decision}
decided-early:
  kk: Тапсыру туралы жазба бойынша өтініш берушінің мерзімі өтті деп есептелген кезде ол әлі өтпеген.
  ru: По записи о вручении срок заявителя ещё не истёк, когда его сочли истёкшим.
  en: By the record of the delivery, the applicant's time had not run when it was taken to be over.
stopped-since: {kk: "Тоқтатылған күні: {day}", ru: "Прекращено с {day}", en: "Stopped from {day}"}
