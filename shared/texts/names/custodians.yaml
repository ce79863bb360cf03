intake: {kk: көрсетілетін қызметті беруші, ru: услугодатель, en: provider}
expertise: {kk: сараптама жүргізетін ұйым, ru: "организация, которая проводит экспертизу", en: organisation that carries out the expert review}
commission: {kk: шешім қабылдайтын орган, ru: "орган, который принимает решение", en: deciding body}
