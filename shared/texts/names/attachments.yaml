act: {kk: Қол қойылған акт, ru: Подписанный акт, en: Signed act}
act-numbered: {kk: "Қол қойылған акт, {0}-файл", ru: "Подписанный акт, файл {0}", en: "Signed act, file {0}"}
photo: {kk: Фотосурет, ru: Фотография, en: Photograph}
photo-numbered: {kk: "{0}-фотосурет", ru: "Фотография {0}", en: "Photograph {0}"}
photos: {kk: Фотосуреттер, ru: Фотографии, en: Photographs}
expert-report: {kk: Сарапшының есебі, ru: Отчёт эксперта, en: Expert's report}
other: {kk: Қосымша, ru: Приложение, en: Attachment}
other-numbered: {kk: "{0}-қосымша", ru: "Приложение {0}", en: "Attachment {0}"}
