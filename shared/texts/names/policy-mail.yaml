# The e-mail that tells a provider's head and the auditors that a policy was switched off.
title: {kk: "Бақылау ережесі өшірілді: {policy}", ru: "Выключено правило контроля: {policy}", en: "A policy was switched off: {policy}"}
text:
  kk: "Оператор «{policy}» ережесін өшірді. Көрсетілетін қызметті беруші: {provider}.\n\nЕнді мына талап қолданылмайды. {effect}\n\nБұл келісілмеген болса, операторға хабарласыңыз."
  ru: "Оператор выключил правило «{policy}». Услугодатель: {provider}.\n\nСледующее требование больше не действует. {effect}\n\nЕсли это не было согласовано, обратитесь к оператору."
  en: "The operator switched off the policy “{policy}”. Provider: {provider}.\n\nThe following no longer applies. {effect}\n\nIf this was not agreed, contact the operator."
