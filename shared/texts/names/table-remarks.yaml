# Remarks on a table that was imported.
column-ignored:
  kk: "{letter} бағаны («{heading}») оқылмады, оның мәндері сақталмады."
  ru: "Столбец {letter} («{heading}») не прочитан, его значения не сохранены."
  en: "Column {letter} (“{heading}”) was not read, and its values were not kept."
column-without-heading-ignored:
  kk: "Тақырыбы жоқ {letter} бағаны оқылмады, оның мәндері сақталмады."
  ru: "Столбец {letter} без заголовка не прочитан, его значения не сохранены."
  en: "Column {letter} has no heading. It was not read, and its values were not kept."
row-skipped:
  kk: "{numbers}-жол өткізіліп жіберілді: онда жаңа жазба жоқ, тек қайталау, нөмірлеу не ескертпе бар."
  ru: "Строка {numbers} пропущена: в ней нет новой записи, только повтор, нумерация или примечание."
  en: "Row {numbers} was skipped. It holds no new record, only a repetition, numbering or a note."
rows-skipped:
  kk: "Өткізіліп жіберілген жолдар (барлығы {total}): {numbers}. Оларда жаңа жазба жоқ, тек қайталау, нөмірлеу не ескертпе бар."
  ru: "Пропущены строки (всего {total}): {numbers}. В них нет новых записей, только повторы, нумерация или примечания."
  en: "These rows were skipped ({total} in all): {numbers}. They hold no new record, only repetitions, numbering or notes."
hidden-sheet-skipped:
  kk: "Ол жасырылған, сондықтан оқылмады."
  ru: "Он скрыт, поэтому не прочитан."
  en: "It is hidden, so it was not read."
on-sheet:
  kk: "«{sheet}» парағы. {remark}"
  ru: "Лист «{sheet}». {remark}"
  en: "Sheet “{sheet}”. {remark}"
sheet-left-out:
  kk: "Ол сіздің таңдауыңыз бойынша оқылмады."
  ru: "Он не прочитан по вашему выбору."
  en: "It was not read, as you chose."
rows-left-out:
  kk: "Сіздің таңдауыңыз бойынша көшірілмейтін жолдар (барлығы {total}): {numbers}."
  ru: "По вашему выбору не переносятся строки (всего {total}): {numbers}."
  en: "These rows are left out, as you chose ({total} in all): {numbers}."
money-of-row:
  kk: "Бұл жолсыз ондағы төленген {paid:money} теңге мен төленетін {due:money} теңге көшірілмейді."
  ru: "Без этой строки не будут перенесены её {paid:money} тенге выплаченных и {due:money} тенге к выплате."
  en: "Without this row, its {paid:money} tenge paid and {due:money} tenge due are not imported."
