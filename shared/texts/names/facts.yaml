net-result: {kk: таза нәтиже, ru: чистый результат, en: net result}
transfer: {kk: бюджетке аударым, ru: перечисление в бюджет, en: payment into the budget}
audits: {kk: нормалардың сақталуын тексеру, ru: проверки соблюдения норм, en: audits of norms}
objects: {kk: мүлік объектілері, ru: объекты имущества, en: objects of property}
plans: {kk: даму жоспарларын ұсыну, ru: представление планов развития, en: submission of development plans}
reports: {kk: есептерді ұсыну, ru: представление отчётов, en: submission of reports}
plan-quality: {kk: даму жоспарының сапасы, ru: качество плана развития, en: quality of the development plan}
indicators: {kk: көрсеткіштер, ru: показатели, en: indicators}
solvency: {kk: төлем қабілеттілігі, ru: платёжеспособность, en: solvency}
state-control: {kk: мемлекеттің бақылауы, ru: контроль государства, en: state control}
departure: {kk: жабылу немесе сатылу, ru: закрытие или продажа, en: closure or sale}
