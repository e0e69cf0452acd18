import nativeNames from "../../../../target/messages/languages";
import type { Api } from "./api";
import { shop } from "./shop";

/** The name of a directory in `messages`. */
export type Language = keyof typeof nativeNames;

/** The languages that the shop offers, the main one first. */
export const languages = shop.languages as Language[];

/** Those other than English, which is shown wherever a translation is missing. */
export const translations = languages.filter((it) => it !== "en");

/** The name of each language in that language. */
export { nativeNames };

export const isLanguageChosen = () => localStorage.getItem("language") !== null;

const preferred = [
  localStorage.getItem("language"),
  new URLSearchParams(location.search).get("lang"),
  navigator.language,
  navigator.language.split("-")[0],
  "en",
] as Language[];
export const language = preferred.find((it) => languages.includes(it)) ?? languages[0]!;

document.documentElement.lang = language;

/** The language as a user's `locale`. The API accepts each language that the services have. */
export const locale = language as Api["Profile"]["locale"];

/** Chooses the language. The choice takes effect when the next page is loaded. */
export const setLanguage = (next: string) => localStorage.setItem("language", next);

/** A value of the API by language, such as a text of the merchant. */
export type ByLanguage<T = string> = Partial<Record<Language, T>>;

/** Returns the value in the reader's language, or else in English, or else in the first one. */
export const localized = <T>(values: { en?: T }) =>
  (values as ByLanguage<T>)[language] ?? values.en ?? Object.values(values)[0]!;

/** Returns the name of the API's field for a translation, such as `nameKo` for `name`. */
export const fieldIn = (it: Language, field: string) =>
  it === "en" ? field : field + it[0]!.toUpperCase() + it.slice(1).replace("-", "");

/** Returns the translation of a field, if there is one. */
export const translationOf = (of: object, field: string, it = language) =>
  (of as Record<string, string | null>)[fieldIn(it, field)];
