inquiry-closed:
  title: {kk: Бұл іс бойынша енді сұрау салынбайды, ru: По этому делу запрос уже не направить, en: No request can be written in this case any more}
  fix:
    kk: Құжаттар толық деп белгіленген немесе шешім қабылданған. Хат бәрібір керек болса, оны жалпы хат алмасу арқылы жіберіңіз.
    ru: Документы отмечены как полные или решение уже принято. Если письмо всё же нужно, направьте его через общую переписку.
    en: The documents were recorded as complete, or the application is decided. If a letter is still needed, use the office's general correspondence.
too-many-inquiry-letters:
  title: {kk: Бұл істе сұрау хаттары тым көп, ru: В этом деле слишком много запросов, en: This case has too many requests}
  detail: {kk: "Ең көбі: {most}.", ru: "Наибольшее число: {most}.", en: "The limit is {most}."}
  fix: {kk: Келесі хатты жалпы хат алмасу арқылы жіберіңіз., ru: Следующее письмо направьте через общую переписку., en: Send the next letter through the office's general correspondence.}
