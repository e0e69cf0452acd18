import download from "../../../../target/messages/console";
import translated from "../../../../target/messages/consoleLanguages";
import { language, languages, type Language } from "../common/language";

/** The texts of `console.json`, in the reader's language. */
export const text = (await download[language]()).default;

/** The console is in English for a language that has only the texts for customers. */
export const shownLanguage = text.writtenIn as Language;

/** The languages that the console offers: those of the shop into which it is translated. */
export const consoleLanguages = [
  ...new Set([...languages.filter((it) => it in translated), shownLanguage]),
];

document.documentElement.lang = shownLanguage;
