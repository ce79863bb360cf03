# The deadlines that belong to no step of a procedure.
pass_on_complaint:
  kk: Шағымды қанағаттандыру немесе жоғары тұрған органға жіберу
  ru: Удовлетворение жалобы или её передача вышестоящему органу
  en: Satisfying the complaint or passing it to the higher body
answer_complaint: {kk: Шағымға жауап беру, ru: Ответ на жалобу, en: Answering the complaint}
resume_benefit:
  kk: Шағым қанағаттандырылғаннан кейін көмекті немесе грантты қалпына келтіру
  ru: Возобновление помощи или гранта после удовлетворённой жалобы
  en: Resuming the benefit or grant after a complaint has succeeded
carry_out:
  kk: Тағайындалған көмекті төлеу немесе беру
  ru: Выплата или выдача назначенной помощи
  en: Paying or handing over the granted benefit
