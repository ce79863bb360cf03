open: {kk: мәлімет жинау ашық, ru: сбор сведений открыт, en: facts are reported}
closed: {kk: мәлімет жинау жабылды, ru: сбор сведений закрыт, en: the reporting is closed}
computed: {kk: балдар есептелді, ru: баллы рассчитаны, en: the figures are computed}
sent: {kk: парақ қарсылық білдіруге ашық, ru: лист открыт для возражений, en: the sheet is open for objections}
approved: {kk: бекітілді, ru: утверждена, en: approved}
