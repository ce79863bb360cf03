# What a signature line calls these roles. The lines are rendered on each download of a signed document, so never reword them.
applicant: {kk: көрсетілетін қызметті алушы, ru: услугополучатель, en: applicant}
representative: {kk: көрсетілетін қызметті алушының өкілі, ru: представитель услугополучателя, en: applicant's representative}
