done: {kk: орындау, ru: выполнение, en: doing it}
admitted: {kk: қарауға жіберу, ru: допуск к рассмотрению, en: admission}
granted: {kk: оң шешім, ru: положительное решение, en: a positive decision}
refused: {kk: бас тарту, ru: отказ, en: a refusal}
missed: {kk: құжат тапсырмау, ru: непредставление документов, en: bringing nothing}
positive: {kk: оң қорытынды, ru: положительное заключение, en: a positive report}
negative: {kk: теріс қорытынды, ru: отрицательное заключение, en: a negative report}
signed: {kk: қол қою, ru: подписание, en: signing}
not-signed: {kk: қол қоймау, ru: отказ от подписи, en: not signing}
complete: {kk: құжаттар толық, ru: документы на месте, en: all documents are present}
asked: {kk: басқа органнан сұрату, ru: запрос в другой орган, en: asking another body}
provider: {kk: уәкілетті орган қабылдады, ru: принято уполномоченным органом, en: received by the provider}
akim: {kk: әкім қабылдады, ru: принято акимом, en: received by the akim}
