# What a new edition changes at a step. The step's box shows the new value, so a note names only the earlier one.
title: {kk: "Бұрынғы атауы: «{old}»", ru: "Прежнее название: «{old}»", en: "Earlier title: “{old}”"}
translation: {kk: Басқа тілдегі атауы өзгерді, ru: Изменилось название на другом языке, en: The title changed in another language}
source: {kk: "Бұрынғы негізі: {old}", ru: "Прежнее основание: {old}", en: "Earlier source: {old}"}
actor: {kk: "Бұрын орындайтын: {old}", ru: "Раньше выполнял: {old}", en: "Earlier done by: {old}"}
performer: {kk: "«{step}» қадамын орындаушы өзгерді", ru: "Другой исполнитель шага «{step}»", en: "Somebody else does “{step}”"}
time-limit: {kk: "Бұрынғы мерзімі: {old}", ru: "Прежний срок: {old}", en: "Earlier time limit: {old}"}
time-limit-added: {kk: Бұрын мұндай мерзім болмаған, ru: Раньше такого срока не было, en: This time limit is new}
time-limit-rule: {kk: Мерзімді қолдану тәртібі өзгерді, ru: Изменились правила применения срока, en: The time limit applies differently}
time-limit-start: {kk: Мерзім басқа сәттен басталады, ru: Срок идёт с другого момента, en: The time limit runs from another moment}
order: {kk: Реті немесе шарты өзгерді, ru: Изменились очерёдность или условие, en: Its place in the order or its condition changed}
moved: {kk: "Бұрын «{old}» іс-қимылына кіретін", ru: "Раньше входило в действие «{old}»", en: "Earlier part of “{old}”"}
step-removed: {kk: "«{step}» қадамы алынып тасталды", ru: "Убран шаг «{step}»", en: "The step “{step}” is removed"}
details: {kk: Басқа мәліметтері өзгерді, ru: Изменились прочие сведения, en: Other details changed}

# The other parts of an edition, by their field.
part-act: {kk: акт туралы мәліметтер, ru: сведения об акте, en: the details of the act}
part-words: {kk: беттердегі атаулар мен түсіндірмелер, ru: названия и пояснения на страницах, en: the names and hints on the pages}
part-title: {kk: қызметтің атауы, ru: название услуги, en: the title of the service}
part-provider: {kk: көрсетілетін қызметті беруші, ru: услугодатель, en: the provider}
part-channels: {kk: өтініш беру тәсілдері, ru: способы подачи, en: the ways of applying}
part-applicants: {kk: өтініш берушілер, ru: круг заявителей, en: who may apply}
part-form: {kk: өтініш нысаны, ru: форма заявления, en: the application form}
part-documents: {kk: құжаттар, ru: документы, en: the documents}
part-refusal_grounds: {kk: бас тарту негіздері, ru: основания отказа, en: the grounds for refusal}
part-body: {kk: комиссияның немесе кеңестің ережелері, ru: правила комиссии или совета, en: the rules of the commission or council}
part-means: {kk: табыс шегі, ru: порог дохода, en: the income limit}
part-gives: {kk: көмектің түрлері мен мөлшері, ru: виды и размеры помощи, en: the benefits and their amounts}
part-asks: {kk: сұралатын соманың шегі, ru: предел запрашиваемой суммы, en: the largest sum that may be requested}
part-fee: {kk: қызмет ақысы, ru: плата за услугу, en: the fee}
part-calls: {kk: өтініш қабылдау мерзімдері, ru: сроки приёма заявлений, en: the calls for applications}
part-originals: {kk: түпнұсқамен салыстыру, ru: сверка с оригиналами, en: the comparison with originals}
part-checklist: {kk: тексеру сұрақтары, ru: вопросы проверки, en: the questions of the check}
part-people: {kk: алушылар тізімі, ru: список получателей, en: the list of recipients}
part-expertise: {kk: сараптама ережелері, ru: правила экспертизы, en: the rules of the expert review}
part-participants: {kk: қатысушылар тізбесі, ru: перечень участников, en: the list of participants}
part-result: {kk: қызмет нәтижесі, ru: результат услуги, en: the result of the service}
part-given: {kk: берілетін құжаттар, ru: выдаваемые документы, en: the documents that are issued}
part-withdrawal: {kk: өтінішті кері қайтарып алу, ru: отзыв заявления, en: withdrawing an application}
part-corrections: {kk: құжаттарды түзету, ru: исправление документов, en: correcting documents}
part-suspension: {kk: істі тоқтата тұру, ru: приостановление дела, en: suspending a case}
part-extension: {kk: мерзімді ұзарту, ru: продление срока, en: extending a time limit}
part-actions: {kk: іс-қимылдардың нөмірленуі, ru: нумерация действий, en: the numbering of the actions}
part-total: {kk: жалпы мерзім, ru: общий срок, en: the overall time limit}
part-ends: {kk: істің аяқталу нұсқалары, ru: варианты завершения дела, en: the ways in which a case ends}
part-contradictions: {kk: мәтіндегі қайшылықтар, ru: противоречия в тексте, en: the contradictions in the text}
part-messages: {kk: өтініш берушіге хабарламалар, ru: сообщения заявителю, en: the messages to the applicant}
part-other: {kk: басқа ережелер, ru: другие правила, en: other rules}
