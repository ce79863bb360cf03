suspension: {kk: істі тоқтата тұру, ru: приостановление дела, en: suspending the case}
extension: {kk: мерзімді ұзарту, ru: продление срока, en: extending the time limit}
corrections: {kk: құжаттарды түзетуді сұрау, ru: запрос исправлений, en: asking for corrections}
