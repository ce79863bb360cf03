problems:
  sum-above-ceiling:
    title: {kk: Сома қағидада рұқсат етілгеннен көп, ru: "Сумма больше, чем допускают правила", en: The sum is more than the rules allow}
    detail: {kk: "Ең көбі: {most:money} теңге.", ru: "Не больше {most:money} тенге.", en: "At most {most:money} tenge."}
    fix: {kk: Соманы азайтыңыз., ru: Уменьшите сумму., en: Lower the sum.}
  sum-above-request:
    title: {kk: Сома өтініш беруші сұрағаннан көп, ru: "Сумма больше, чем просит заявитель", en: The sum is more than the applicant requested}
    fix: {kk: Сұралған соманы не одан азын көрсетіңіз., ru: Укажите запрошенную сумму или меньшую., en: Enter the requested sum or a lower one.}
  sum-not-decided-here:
    title: {kk: Бұл қызметте сома көмек түрі бойынша есептеледі, ru: В этой услуге сумма рассчитывается по виду помощи, en: In this service the sum follows from the benefit}
    fix:
      kk: Соманың орнына көмек түрі мен оның мөлшерін көрсетіңіз.
      ru: Вместо суммы укажите вид помощи и её размер.
      en: State the benefit and its amount instead of a sum.
