# Why a benefit needs a review, and the words of the form that answers it.
member-reported:
  kk: "Отбасы мүшесі {name} туралы {day} бастап «{ground}» негізі бойынша мән-жай тіркелген. Ол өтініш берушіге емес, осы адамға қатысты. Есепте бұл адам әлі бар: {months}."
  ru: "О члене семьи ({name}) записано обстоятельство по основанию «{ground}» с {day}. Оно касается не заявителя, а этого человека, который ещё учтён в расчёте: {months}."
  en: "A circumstance was recorded about the family member {name}, on the ground “{ground}”, from {day}. It does not concern the applicant. The calculation still includes this person: {months}."
report-withdrawn:
  kk: "{name} туралы «{ground}» негізі бойынша мән-жай ({day}) алынып тасталды. Есепте бұл адам жоқ: {months}."
  ru: "Обстоятельство о члене семьи ({name}) по основанию «{ground}» с {day} снято, но в расчёте этого человека нет: {months}."
  en: "The circumstance about {name}, on the ground “{ground}”, from {day}, was lifted. The calculation still leaves this person out: {months}."
figure-corrected:
  kk: "«{figure}» көрсеткіші қазір {new:money} теңге, ал есепте {old:money} теңге алынған: {months}."
  ru: "Показатель «{figure}» теперь равен {new:money} тенге, а в расчёте взято {old:money} тенге: {months}."
  en: "The figure “{figure}” is now {new:money} tenge, but the calculation used {old:money} tenge: {months}."
refusal-outdated:
  kk: "«{figure}» көрсеткіші қазір {new:money} теңге, ал бас тарту кезінде {old:money} теңге алынған. Жаңа мәнмен есеп бас тартуға әкелмейді. Басшы бас тартудың күшін шағымсыз жоя алады, сонда өтініш жаңа істе қайта қаралады."
  ru: "Показатель «{figure}» теперь равен {new:money} тенге, а при отказе взято {old:money} тенге. С новым значением расчёт не ведёт к отказу. Руководитель может отменить отказ без жалобы, и заявление рассмотрят заново в новом деле."
  en: "The figure “{figure}” is now {new:money} tenge, but the refusal used {old:money} tenge. With the new value, the calculation does not lead to a refusal. The head can cancel the refusal without a complaint, and the application is then decided again in a new case."
refusal-not-calculated:
  kk: "Бас тарту кезінде есеп нәтиже бермеген. Қазіргі көрсеткіштермен ол бас тартуға әкелмейді. Басшы бас тартудың күшін шағымсыз жоя алады, сонда өтініш жаңа істе қайта қаралады."
  ru: "При отказе расчёт не дал результата. С нынешними показателями он не ведёт к отказу. Руководитель может отменить отказ без жалобы, и заявление рассмотрят заново в новом деле."
  en: "The calculation had no result at the refusal. With today's figures, it does not lead to a refusal. The head can cancel the refusal without a complaint, and the application is then decided again in a new case."
recalculation-not-repeated:
  kk: "Күші жойылған шешім қайта есептелген еді, ал жаңа шешімде бұл өзгерістер жоқ ({changes}): {months}."
  ru: "По отменённому решению был перерасчёт, а в новом решении этих изменений нет ({changes}): {months}."
  en: "The cancelled decision was recalculated, and the new one lacks these changes ({changes}): {months}."
answer-not-carried-on:
  kk: "Қайта есептеу ертерек айлардың жауаптарын өзгертті ({changes}), ал мына айларда бұрынғылары қалды: {months}."
  ru: "Перерасчёт изменил ответы за более ранние месяцы ({changes}), а здесь остались прежние: {months}."
  en: "A recalculation changed answers for earlier months ({changes}), and these months still have the old ones: {months}."
member-covered-elsewhere:
  kk: "Мына айлар төленбейді, өйткені отбасы мүшесі ({names}) үшін көмек басқа отбасында тағайындалған: {months}. Қалғандары бұл айлар үшін көмек ала алады."
  ru: "Эти месяцы не оплачены, потому что на члена семьи ({names}) помощь назначена в другой семье: {months}. Остальные могут получить помощь за них."
  en: "These months are not paid, because another family's grant covers a member ({names}): {months}. The others can get the benefit for them."
month-freed:
  kk: "Мына айлар басқа тағайындауға байланысты төленбеген еді, ал қазір ол бұл айларды қамтымайды: {months}."
  ru: "Эти месяцы не были оплачены из-за другого назначения, а теперь оно их не покрывает: {months}."
  en: "These months were left out because of another grant, which no longer covers them: {months}."
member-freed:
  kk: "Отбасы мүшесі {name} басқа тағайындауға байланысты төленбеген айдан бастап есептен шығарылған. Мына айларда оны басқа тағайындау қамтымайды, бірақ ол есепте жоқ: {months}."
  ru: "Члена семьи ({name}) исключили из расчёта с месяца, который не был оплачен из-за другого назначения. В эти месяцы другого назначения на него нет, но в расчёте он не учтён: {months}."
  en: "{name} was removed from a month that had been left out because of another grant. In these months no other grant covers this person, but the calculation leaves them out: {months}."
sum-differs:
  kk: "Мына айлар үшін қазіргі есеп тағайындалған сомамен сәйкес келмейді: {months}."
  ru: "За эти месяцы расчёт больше не совпадает с назначенной суммой: {months}."
  en: "For these months, the calculation no longer matches the sum that was granted: {months}."
list-outdated:
  kk: "АЕК қазір {new:money} теңге, ал тізім {old:money} теңгемен тағайындалған. Әр адамға {right:money} теңге орнына {granted:money} теңге тағайындалды."
  ru: "МРП теперь равен {new:money} тенге, а по списку взято {old:money} тенге. Каждому назначено {granted:money} тенге вместо {right:money}."
  en: "The MCI is now {new:money} tenge, but the list used {old:money} tenge. Each person was granted {granted:money} tenge instead of {right:money}."
recalculate: {kk: "Өзгерістерді ескеріп қайта есептеу", ru: "Пересчитать с учётом изменений", en: "Recalculate with these changes"}
filled-in:
  kk: "Таңдалған айдың өзгерістері енгізіліп қойған. Оларды тексеріңіз."
  ru: "Изменения для выбранного месяца уже внесены. Проверьте их."
  en: "The changes for the chosen month are already entered. Check them."
filled-in-keeping-month:
  kk: "Өзгерістер енгізіліп қойған, оларды тексеріңіз. Ай бөлінбейді, сондықтан ай ортасында кеткен адам келесі айдан бастап шығарылады."
  ru: "Изменения уже внесены, проверьте их. Месяц не делится, поэтому выбывшего в середине месяца исключают со следующего."
  en: "The changes are already entered; check them. A month is not divided, so a person who left during one is removed from the next."
filled-in-without-removal:
  kk: "Көмегі басқа отбасында тағайындалған мүшелер шығарылмаған, өйткені қайта есептеу кейінгі айларды да өзгертеді. Оларды шығарыңыз. Содан кейін осы тапсырма оларды басқа тағайындау қамтымайтын айларға қайта қосуды ұсынады."
  ru: "Члены семьи, на которых помощь назначена в другой семье, не исключены, потому что перерасчёт изменит и следующие месяцы. Исключите их. После этого задача предложит вернуть их в месяцы, не покрытые другим назначением."
  en: "The members whom another grant covers are not removed, because the recalculation changes the later months too. Remove them. This task then offers to add them again in the months that no other grant covers."
filled-in-to-split-period:
  kk: "Таңдалған айда бұл адамды басқа тағайындау қамтиды. Осы айдан бастап жеке кезең басталуы үшін нысанды өзгеріссіз жіберіңіз. Содан кейін осы тапсырма оны ертерек айларға қосуды ұсынады."
  ru: "В выбранном месяце этого человека покрывает другое назначение. Отправьте форму без изменений, чтобы с этого месяца начался отдельный период. После этого задача предложит добавить человека в более ранние месяцы."
  en: "Another grant covers this person in the chosen month. Send the form unchanged, so that this month starts a period of its own. This task then offers to add the person to the earlier months."
filled-in-for-last-month:
  kk: "Бұл соңғы ай, адам оның бір бөлігінде отбасында болды. Қайта есептеу сол күндерді де алып тастайды. Оларды сақтау үшін көмекті өзгеріссіз қалдырыңыз."
  ru: "Это последний месяц, и часть его человек был в семье. Перерасчёт отнимет и эти дни. Чтобы сохранить их, оставьте помощь без изменений."
  en: "This is the last month, and the person was there for a part of it. A recalculation takes those days away too. To keep them, leave the benefit unchanged."
