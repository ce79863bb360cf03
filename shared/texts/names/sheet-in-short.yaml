# Short names for the parts of an evaluation sheet and for the criteria. Anything not listed here uses its official title.
state-institutions: {kk: "Мекемелер", ru: "Учреждения", en: "Institutions"}
state-enterprises: {kk: "Кәсіпорындар", ru: "Предприятия", en: "Enterprises"}
joint-stock-companies: {kk: "АҚ акциялары", ru: "Акции АО", en: "Shareholdings"}
llp-interests: {kk: "ЖШС үлестері", ru: "Доли в ТОО", en: "Partnerships"}
evaluation-2022/1: {kk: "Шығынды ұйымдардың азаюы", ru: "Меньше убыточных организаций", en: "Fewer organisations with a loss"}
evaluation-2022/2: {kk: "Бюджетке түсімдер", ru: "Поступления в бюджет", en: "Payments to the budget"}
evaluation-2022/3.1: {kk: "Алаң нормалары", ru: "Нормы площадей", en: "Norms for areas"}
evaluation-2022/3.2: {kk: "Қызметтік автомобиль нормалары", ru: "Нормы служебных автомобилей", en: "Norms for cars"}
evaluation-2022/3.3: {kk: "Телефон және жиһаз нормалары", ru: "Нормы телефонов и мебели", en: "Norms for telephones and furniture"}
evaluation-2022/3.4: {kk: "Әкімшілік алаң нормалары", ru: "Нормы административных площадей", en: "Norms for office areas"}
evaluation-2022/3.5: {kk: "Арнайы көлік нормалары", ru: "Нормы специального транспорта", en: "Norms for special vehicles"}
evaluation-2022/4: {kk: "Түгендеу, паспорттау, қайта бағалау", ru: "Инвентаризация, паспортизация, переоценка", en: "Inventory, passporting, revaluation"}
evaluation-2022/5.1: {kk: "Тізілімдегі даму жоспарлары", ru: "Планы развития в реестре", en: "Development plans in the register"}
evaluation-2022/5.2: {kk: "Тізілімдегі жоспар есептері", ru: "Отчёты по планам в реестре", en: "Reports on plans in the register"}
evaluation-2022/6: {kk: "Жоспарлау сапасы", ru: "Качество планирования", en: "Quality of planning"}
evaluation-2022/7.1: {kk: "Түйінді көрсеткіштерге қол жеткізу", ru: "Достижение ключевых показателей", en: "Key indicators reached"}
evaluation-2022/7.2: {kk: "Қаржылық тұрақтылық", ru: "Финансовая стабильность", en: "Financial stability"}
