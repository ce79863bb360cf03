in-progress: {kk: Қаралуда, ru: На рассмотрении, en: Under consideration}
contract: {kk: Шарт жасалды, ru: Договор заключён, en: The contract is concluded}
contract-issued: {kk: Шарт берілді, ru: Договор выдан, en: The contract is issued}
extract: {kk: Хаттамадан үзінді берілді, ru: Выдана выписка из протокола, en: The protocol extract is issued}
assistance: {kk: Көмек тағайындалды, ru: Помощь назначена, en: Assistance granted}
decision: {kk: Қызмет көрсету туралы шешім қабылданды, ru: Услуга оказана, en: The service was granted}
refused: {kk: Бас тартылды, ru: Отказано, en: Refused with reasons}
withdrawn: {kk: Өтініш кері қайтарып алынды, ru: Заявление отозвано, en: The application was withdrawn}
annulled: {kk: Қате тіркеудің күші жойылды, ru: Ошибочная регистрация аннулирована, en: The mistaken registration was annulled}
declined:
  kk: Өтініш беруші шарттан бас тартты
  ru: Заявитель отказался от договора
  en: The applicant declined the contract
closed:
  kk: Шартқа мерзімінде қол қойылмағандықтан іс жабылды
  ru: Дело закрыто, договор не подписан в срок
  en: The case was closed because the contract was not signed in time
erased: {kk: жойылған, ru: удалено, en: erased}
