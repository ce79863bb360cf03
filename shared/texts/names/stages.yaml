open: {kk: фактілер қабылдануда, ru: приём фактов открыт, en: facts are reported}
closed: {kk: қабылдау жабылды, ru: приём закрыт, en: the reporting is closed}
computed: {kk: балдар есептелді, ru: баллы рассчитаны, en: the figures are computed}
sent: {kk: парақ қарсылық білдіруге ашық, ru: лист открыт для возражений, en: the sheet is open for objections}
approved: {kk: бекітілді, ru: утверждена, en: approved}
