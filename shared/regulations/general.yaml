# The general law, which binds every provider: the Administrative Procedural and Process-Related Code ("Code") and the Law on State
# Services ("Law"). It belongs to no edition, so a change here changes no digest. docs/handbook/disputes.md says which wording was read.
# Each entry holds from its day on and repeats only what changes. The law of the day of the decision applies, not of the application.
hearing:
  2021-07-01: {before: {working_days: 3}, object: {working_days: 2}, not_under: {days: 3}, paragraph: "Code 73"}
  2025-12-29: {not_under: {working_days: 5}, assumed: true}    # adopted on 17 December 2025; its day of publication is not known
complaint:
  2021-07-01:
    within: {months: 3}
    pass_on: {working_days: 3}
    answer: {working_days: 5}    # the Law's time limit; the Code's own is 20 working days
    longer_by: {working_days: 10}
    paragraph: "Code 91, 92; Law 25"
  2025-12-29: {within_if_untold: {months: 6}, assumed: true}    # the same amendment
delivery:    # a notice's time limit runs from its delivery, and a debt is not withheld before it
  2021-07-01: {paragraph: "Code 66(2)", assumed: true}
carry_out:
  2021-07-01: {term: {working_days: 5}, paragraph: "Code 86(3)", assumed: true}
revocation:    # the head cancels a grant that was obtained with knowingly false documents, after a hearing; what was paid is owed
  2021-07-01: {ground: unreliable-data, paragraph: "Code 84(6), 84(7)", assumed: true}    # the article's text was not at hand
grounds:    # a later entry replaces the ground with the same code; the titles summarise the Law and do not quote it
  2021-07-01:
    - code: unreliable-data
      paragraph: "Law 19-1(2).1"
      title:
        kk: Ұсынылған құжаттар немесе олардағы мәліметтер шындыққа сәйкес келмейді
        ru: Представленные документы или сведения в них недостоверны
        en: The documents submitted, or the information in them, are not true
    - code: not-as-required
      paragraph: "Law 19-1(2).2"
      title:
        kk: Өтініш беруші немесе ұсынылған материалдар, объектілер не мәліметтер нормативтік құқықтық актілердің талаптарына сай емес
        ru: Заявитель или представленные материалы, объекты либо сведения не отвечают требованиям нормативных правовых актов
        en: The applicant, or the materials, objects or data submitted, do not meet the legal requirements
    - code: negative-answer
      paragraph: "Law 19-1(2).3"
      title:
        kk: Уәкілетті орган келісім бермеді немесе сараптама, зерттеу не тексеру қорытындысы теріс
        ru: Уполномоченный орган отказал в согласовании либо заключение экспертизы, исследования или проверки отрицательное
        en: An authority withheld its approval, or an expert examination, study or inspection was negative
    - code: banned-by-court
      paragraph: "Law 19-1(2).4"
      title:
        kk: Заңды күшіне енген сот шешімі өтініш берушіге осы қызметті қажет ететін іспен айналысуға тыйым салады
        ru: Вступившее в силу решение суда запрещает заявителю деятельность, для которой нужна эта услуга
        en: A final court decision bans the applicant from the activity for which the service is needed
    - code: deprived-by-court
      paragraph: "Law 19-1(2).5"
      title:
        kk: Заңды күшіне енген сот шешімі өтініш берушіні осы қызметке байланысты арнайы құқықтан айырған
        ru: Вступившее в силу решение суда лишило заявителя специального права, связанного с этой услугой
        en: A final court decision deprived the applicant of a special right that is connected with the service
  2022-03-02:    # assumed: the amendment of 30 December 2021 added it, from 60 days after a publication whose day was not read
    - code: no-consent
      paragraph: "Law 19-1(2).6"
      title:
        kk: Өтініш беруші қызмет көрсетуге қажетті, қолжетімділігі шектеулі дербес деректеріне қол жеткізуге келісім бермеді
        ru: Заявитель не дал согласия на доступ к персональным данным ограниченного доступа, которые нужны для оказания услуги
        en: The applicant did not consent to access to the restricted personal data that the service needs
