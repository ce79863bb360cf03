scheduled: {kk: тағайындалды, ru: назначено, en: scheduled}
begun: {kk: өтіп жатыр, ru: идёт, en: under way}
recorded: {kk: хаттамаға қол қойылып жатыр, ru: протокол на подписи, en: the protocol is being signed}
signed: {kk: хаттамаға қол қойылды, ru: протокол подписан, en: the protocol is signed}
approved: {kk: хаттама бекітілді, ru: протокол утверждён, en: the protocol is approved}
cancelled: {kk: болмайды, ru: отменено, en: cancelled}
postponed: {kk: кейінге қалдырылды, ru: отложено, en: postponed}
no-quorum: {kk: кворумсыз өтпеді, ru: не состоялось без кворума, en: not held because there was no quorum}
