# An invented act for a department to copy and adapt. No akimat has adopted it, so every rule in it is assumed.
code: example-grants-2026
example: true
title:
  kk: "Үлгі (ойдан шығарылған акт): инновациялық жобаларға гранттар беру қағидалары"
  ru: "Пример (вымышленный акт): Правила предоставления грантов на инновационные проекты"
  en: "Example (an invented act): Rules of grants for innovative projects"
number: "0"
adopted: 2025-12-22
in_force: {since: 2026-01-01, assumed: true}
zone: Asia/Almaty
calendar: kz-2015
