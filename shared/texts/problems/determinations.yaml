nothing-determined:
  title: {kk: Шешім әлі қабылданбаған, ru: Решение ещё не принято, en: Nothing was decided yet}
  fix: {kk: Алдымен шешім қабылдаңыз., ru: Сначала примите решение., en: Decide first.}
determination-stands:
  title: {kk: Шешім хабарланып не орындалып жатыр, ru: Решение уже сообщено или исполняется, en: The decision was already announced or is being carried out}
  fix:
    kk: Оны енді түзетуге болмайды. Берілгенді қағидадағы негіз бойынша тоқтатуға болады; бас тартылған адам қайта өтініш береді.
    ru: Исправить его уже нельзя. Назначенное можно прекратить по основанию из правил; после отказа подают новое заявление.
    en: It can't be corrected any more. A benefit can be stopped on a ground in the rules. After a refusal, the applicant can apply again.
which-right-is-renewed:
  title: {kk: Ненің мерзімі ұзартылатыны белгісіз, ru: "Неясно, что продлевается", en: It isn't clear which entitlement is renewed}
  detail: {kk: "Ұзартуға болатыны: {numbers}.", ru: "Можно продлить: {numbers}.", en: "What can be renewed: {numbers}."}
  fix:
    kk: Біреуін таңдаңыз не бұл бөлек құқық екенін көрсетіңіз.
    ru: Выберите одно из них или укажите, что это отдельное право.
    en: Choose one, or state that this is a separate entitlement.
