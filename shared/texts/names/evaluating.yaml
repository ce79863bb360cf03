# The activity at each stage of an evaluation.
open: {kk: Мәліметтерді жинау, ru: Сбор сведений, en: Collecting the facts}
closed: {kk: Балдарды есептеу, ru: Расчёт баллов, en: Computing the points}
computed: {kk: Парақты органға жіберу, ru: Направление листа органу, en: Sending the sheet to the body}
sent: {kk: Органның қарсылықтары, ru: Возражения органа, en: The body's objections}
approved: {kk: Бекіту, ru: Утверждение, en: Approval}
