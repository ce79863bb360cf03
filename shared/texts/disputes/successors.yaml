commands:
  cancel-refusal:
    title: {kk: "Бас тартудың күшін жою", ru: "Отменить отказ", en: "Cancel the refusal"}
    effect:
      kk: Бұл іс аяқталған күйінде қалады. Өтініш сол құжаттармен жаңа нөмірмен тіркеліп, қайта қаралады; мерзімдер бүгіннен басталады. Өтініш берушіге хабарланады. Мұны кері қайтаруға болмайды.
      ru: Это дело останется завершённым. Заявление с теми же документами получит новый номер и будет рассмотрено заново; сроки пойдут с сегодняшнего дня. Заявителю сообщат об этом. Вернуть отказ нельзя.
      en: This case stays ended. The application gets a new number with the same documents and is considered again; the time limits start today. The applicant is told. This cannot be undone.
    done: {kk: "Бас тартудың күші жойылды, өтініш қайта тіркелді", ru: "Отказ отменён, заявление зарегистрировано заново", en: "The refusal is cancelled, and the application is registered again"}
    fields:
      reason: {title: {kk: "Неліктен күші жойылады (өтініш беруші оқиды)", ru: "Почему отказ отменяется (это прочтёт заявитель)", en: "Why the refusal is cancelled (the applicant reads this)"}}

fields:
  covered_elsewhere:
    title:
      kk: "Бұл адамдарға көмек басқа отбасында тағайындалған. Қалғандары сол мерзім үшін алуы үшін отбасы құрамын түзетіңіз немесе тағайындаған соң сол айларды оларсыз қайта есептеңіз"
      ru: "На этих людей помощь уже назначена в другой семье. Чтобы остальные получили её за этот срок, исправьте состав семьи или после назначения пересчитайте эти месяцы без них"
      en: "These people are covered in another family. To pay the others for that period, correct the household, or grant and then recalculate those months without them"
  granted_before: {title: {kk: "Шағымға дейін тағайындалғаны (азайтуға болмайды), теңге", ru: "Назначено до жалобы (меньше нельзя), тенге", en: "Granted before the complaint (the least allowed), tenge"}, format: money}
  recalculated_before:
    title:
      kk: "Күші жойылған шешім мына айлардан бастап қайта есептелген"
      ru: "Отменённое решение пересчитано с этих месяцев"
      en: "The cancelled decision was recalculated from these months"

problems:
  case-not-ended-yet:
    title: {kk: Іс әлі аяқталған жоқ, ru: Дело ещё не завершено, en: The case has not ended yet}
    detail: {kk: Шешімнің күшін тек аяқталған істе жоюға болады., ru: Отменить решение можно только в завершённом деле., en: A decision can only be cancelled in a case that has ended.}
    fix:
      kk: Алдымен істің қалған қадамдарын орындаңыз.
      ru: Сначала выполните оставшиеся шаги дела.
      en: Complete the case's remaining steps first.
  contract-contested:
    title: {kk: Шешімге шағым берілген, ru: Решение обжаловано, en: The decision is contested}
    detail:
      kk: "№ {number} шағым қаралып жатқанда, істі жабуға болмайды."
      ru: "Пока рассматривается жалоба № {number}, закрыть дело нельзя."
      en: "The case cannot be closed while the complaint {number} is being considered."
    fix: {kk: Шағым бойынша шешімді күтіңіз., ru: Дождитесь решения по жалобе., en: Wait for the decision on the complaint.}
  no-decision-to-cancel:
    title: {kk: Күшін жоятын шешім жоқ, ru: "Нет решения, которое можно отменить", en: There is no decision to cancel}
    detail: {kk: Өтініш кері қайтарып алынған немесе тіркеудің күші жойылған., ru: Заявление отозвано или его регистрация аннулирована., en: The application was withdrawn or annulled.}
    fix: {kk: Өтініш беруші жаңа өтініш бере алады., ru: Заявитель может подать новое заявление., en: The applicant can apply again.}
  revocation-stands:
    title: {kk: "Берілгеннің күші жойылған, сондықтан өтінішті қайта қарауға болмайды", ru: "Назначенное отменено, поэтому заявление нельзя рассмотреть заново", en: "The grant is cancelled, so the application cannot be decided again"}
    fix: {kk: "Алдымен күшін жоюға шағымды тіркеңіз. Ол қанағаттандырылған соң осы шешімді енгізіңіз.", ru: "Сначала зарегистрируйте жалобу на отмену. Когда её удовлетворят, внесите это решение.", en: "First register a complaint about the cancellation. Once it is satisfied, record this decision."}
  decision-already-cancelled:
    title: {kk: Бұл шешімнің күші жойылған, ru: Это решение уже отменено, en: This decision is already cancelled}
    detail: {kk: "Өтініш {number} нөмірімен қайта тіркелді.", ru: "Заявление зарегистрировано заново под номером {number}.", en: "The application was registered again as {number}."}
    fix: {kk: Жаңа істі ашыңыз., ru: Откройте новое дело., en: Open the new case.}
  grant-cancelled-only-on-complaint:
    title: {kk: Бұл шешім бас тарту емес, ru: Это решение — не отказ, en: This decision is not a refusal}
    detail: {kk: Ол тек өтініш берушінің өз шағымы бойынша қайта қаралады., ru: Рассмотреть его заново можно только по жалобе самого заявителя., en: It is decided again only on the applicant's own complaint.}
    fix: {kk: "Өтініш беруші келіспесе, шағымын тіркеңіз. Құжаттар көрінеу жалған болса, күшін жою туралы хабарлаңыз.", ru: "Если заявитель не согласен, зарегистрируйте его жалобу. Если документы заведомо ложны, объявите об отмене.", en: "If the applicant disagrees, register their complaint. If the documents were knowingly false, announce a cancellation."}
  refusal-after-own-complaint:
    title: {kk: Бұл істе бас тартуға болмайды, ru: В этом деле отказать нельзя, en: This case cannot be refused}
    detail:
      kk: "Өтініш бұрын қанағаттандырылған (№ {number} іс), ал шағым шағымданушының жағдайын нашарлата алмайды."
      ru: "Заявление уже было удовлетворено (дело № {number}), а жалоба не может ухудшить положение заявителя."
      en: "The application was granted before (case {number}), and a complaint cannot leave the applicant worse off."
    fix: {kk: Бұрынғыдан кем емес етіп беріңіз., ru: Предоставьте не меньше прежнего., en: Grant at least as much as before.}
  less-than-before:
    title: {kk: Бұл шағымға дейін берілгеннен аз, ru: "Это меньше, чем было до жалобы", en: This is less than before the complaint}
    detail:
      kk: "Өтініш берушіге {least:money} теңге тағайындалған, ал шағым оның жағдайын нашарлата алмайды."
      ru: "Заявителю было назначено {least:money} тенге, а жалоба не может ухудшить его положение."
      en: "The applicant had been granted {least:money} tenge, and a complaint cannot leave them worse off."
    fix:
      kk: Кемінде осы соманы тағайындаңыз. Соманы комиссия белгілесе, істі оған қайтарыңыз.
      ru: Назначьте не меньше этой суммы. Если сумму определила комиссия, верните ей дело.
      en: Grant at least that sum. If a commission set the sum, send the case back to it.
  shorter-than-before:
    title: {kk: Бұл құқық бұрынғыдан қысқа, ru: Это право короче прежнего, en: This right is shorter than the earlier one}
    detail:
      kk: "Шағымға дейін берілген құқықтың соңғы күні – {last}, ал шағым өтініш берушінің жағдайын нашарлата алмайды."
      ru: "Последний день права, выданного до жалобы, – {last}, а жалоба не может ухудшить положение заявителя."
      en: "The right granted before the complaint lasts until {last}, and a complaint cannot leave the applicant worse off."
    fix: {kk: Кемінде сол күнге дейін жарамды құқық беріңіз., ru: "Выдайте право, действующее не меньше этого срока.", en: Grant a right that lasts at least as long.}
  benefit-replaced:
    title: {kk: Бұл көмек жаңа шешіммен ауыстырылды, ru: Эта помощь заменена новым решением, en: A new decision has replaced this benefit}
    detail: {kk: "Енді төлемдер № {number} іс бойынша жасалады.", ru: "Выплаты теперь идут по делу № {number}.", en: "Payments are now made in the case {number}."}
    fix: {kk: Төлем тәсілін сол істе өзгертіңіз., ru: Измените способ выплаты в том деле., en: Change the payment details in that case.}
  no-earlier-recipient-list:
    title: {kk: Көшіретін тізім жоқ, ru: "Нет списка, который можно перенести", en: There is no list to take over}
    fix: {kk: Адамдар тізімін жүктеңіз., ru: Загрузите список людей., en: Send the list of people.}
  payment-sent-in-earlier-case:
    title: {kk: Бұл төлем бұрынғы іс бойынша жіберілген, ru: Эта выплата отправлена по прежнему делу, en: This payment was sent in an earlier case}
    detail: {kk: "Ол күні осы іс бойынша шешім әлі қабылданбаған еді.", ru: "В тот день решения по этому делу ещё не было.", en: "This case had not been decided on that day."}
    fix:
      kk: "Күнін тексеріңіз. Қайтару әлі жазылмаған болса, оны № {number} істе жазыңыз."
      ru: "Проверьте дату. Если возврат ещё не записан, запишите его в деле № {number}."
      en: "Check the date. Unless the return is recorded already, record it in the case {number}."
