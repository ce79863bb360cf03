# The names of a case's single files. A message or a recipient's report is named by its time.
current: {kk: "{document}", ru: "{document}", en: "{document}"}
current-file: {kk: "{document}, {number}-файл", ru: "{document}, файл {number}", en: "{document}, file {number}"}
earlier: {kk: "{document} (бұрынғы нұсқасы)", ru: "{document} (прежняя версия)", en: "{document} (earlier version)"}
earlier-file: {kk: "{document} (бұрынғы нұсқасы), {number}-файл", ru: "{document} (прежняя версия), файл {number}", en: "{document} (earlier version), file {number}"}
message: {kk: "{document} хабарламасының файлы", ru: "Файл из сообщения от {document}", en: "File of the message of {document}"}
message-file: {kk: "{document} хабарламасының {number}-файлы", ru: "Файл {number} из сообщения от {document}", en: "File {number} of the message of {document}"}
report: {kk: "{document} есебінің файлы", ru: "Файл из отчёта от {document}", en: "File of the report of {document}"}
report-file: {kk: "{document} есебінің {number}-файлы", ru: "Файл {number} из отчёта от {document}", en: "File {number} of the report of {document}"}
