# An invented act with a fee, for trying the payment gateway's connector. No bundled act names an amount.
code: fee-act
title: {kk: "Ақылы қызмет туралы (үлгі)", ru: "О платной услуге (образец)", en: "On a paid service (sample)"}
number: "1"
adopted: 2014-12-01
registered: {day: 2014-12-10, number: "9002"}
in_force: {since: 2015-01-01}
zone: Asia/Almaty
calendar: kz-2015
paragraphs: {act: 9}
sections:
  - {procedure: permit, about: actions, paragraph: "§5", items: 4}
