# The commands about money that wait for a second official.
account: {kk: Алушының банк шоты, ru: Счёт получателя, en: The recipient's bank account}
cash: {kk: Қолма-қол төлеуге ауысу, ru: Переход на выплату наличными, en: A change to payment in cash}
sent-back: {kk: Банк қайтарған төлем, ru: Возврат выплаты банком, en: A payment returned by the bank}
sent-back-undone: {kk: Банк қайтарды деген жазбаның күшін жою, ru: Отмена записи о возврате банком, en: The cancellation of a return by the bank}
sent-back-confirmed: {kk: Қазынашылық төленді деген ақшаның қайтуы, ru: Возврат вопреки сообщению казначейства, en: A return that the treasury contradicts}
payment: {kk: Төлем тізімінен тыс төлеу немесе беру, ru: Выплата или выдача вне платёжного списка, en: A payment or handover outside the pay lists}
repayment: {kk: Артық төленген ақшаның қайтарылуы, ru: Возврат излишне выплаченного, en: A repayment}
repayment-undone: {kk: Қайтару жазбасының күшін жою, ru: Отмена записи о возврате, en: The cancellation of a repayment}
resumption: {kk: Тоқтатылған төлемді қайта бастау, ru: Возобновление выплат, en: The resumption of payments}
lifting: {kk: Тоқтату негізін алып тастау, ru: Снятие основания прекращения, en: The lifting of a ground for stopping payments}
pay-list: {kk: Төлем тізімі, ru: Платёжный список, en: A pay list}
list-payment: {kk: Адамдар тізімі бойынша төлеу, ru: Выплата по списку людей, en: The payment of a list of people}
contract-account: {kk: "Грант төленетін шот", ru: "Счёт для выплаты гранта", en: "The account for a grant"}
contract-cash: {kk: "Грантты қолма-қол төлеуге ауысу", ru: "Переход на выплату гранта наличными", en: "A change to paying a grant in cash"}
contract-payment: {kk: "Шарт бойынша төлем", ru: "Выплата по договору", en: "A payment under a contract"}
contract-return: {kk: "Шарт бойынша төлемнің қайтарылуы", ru: "Возврат выплаты по договору", en: "The return of a payment under a contract"}
contract-write-off: {kk: "Грант бойынша борышты есептен шығару", ru: "Списание долга по гранту", en: "A write-off of a grant's debt"}
contract-repayment: {kk: "Алушының грантты қайтаруы", ru: "Возврат гранта получателем", en: "A repayment of a grant"}
contract-reversal: {kk: "Шарт бойынша жазбаның күшін жою", ru: "Отмена записи по договору", en: "The reversal of an entry under a contract"}
contract-restoration: {kk: "Күші жойылған грантты қалпына келтіру", ru: "Восстановление отменённого гранта", en: "The restoration of a cancelled grant"}
demand-lifting: {kk: "Күші жойылған талапты есептен алу", ru: "Снятие отменённого требования с учёта", en: "Lifting a cancelled demand"}
voluntary-return: {kk: "Ерікті қайтару", ru: "Добровольный возврат", en: "A voluntary return"}
departure: {kk: "Есептен ауытқып тағайындау", ru: "Назначение с отступлением от расчёта", en: "A grant that departs from its calculation"}
raise: {kk: "Төлемді арттыратын қайта есептеу", ru: "Перерасчёт, увеличивающий выплату", en: "A recalculation that raises a payment"}
write-off: {kk: "Борышты есептен шығару", ru: "Списание долга", en: "Writing off a debt"}
write-off-undone: {kk: "Есептен шығарудың күшін жою", ru: "Отмена списания", en: "Undoing a write-off"}
balance-correction: {kk: "Бұрынғы нұсқаның есебін түзету", ru: "Исправление расчёта прежней версии", en: "Correcting an earlier release's balance"}
