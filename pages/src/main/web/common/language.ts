import ownNames from "../../../../target/messages/languages";
import type { Api } from "./api";

/** The name of a directory in `messages`. */
export type Language = keyof typeof ownNames;

/** The languages other than English, which is shown wherever a translation is missing. */
export const translations = (Object.keys(ownNames) as Language[]).filter((it) => it !== "en");
export const languages: Language[] = [...translations, "en"];

/** The name of each language in that language. */
export { ownNames };

export const isLanguageChosen = () => localStorage.getItem("language") !== null;

const wanted = localStorage.getItem("language") ?? navigator.language;
export const language = ([wanted, wanted.split("-")[0]!].find((it) => it in ownNames) ??
  "en") as Language;

document.documentElement.lang = language;

/** The language as a member's `locale`. The API accepts each language that the services have. */
export const locale = language as Api["Profile"]["locale"];

/** Chooses the language. The choice takes effect when the next page is loaded. */
export const speak = (next: string) => localStorage.setItem("language", next);

/** A value of the API by language, such as a text of the merchant. */
export type ByLanguage<T = string> = Partial<Record<Language, T>>;

/** Returns the value in the reader's language, or else in English. */
export const localized = <T>(values: { en: T }) => (values as ByLanguage<T>)[language] ?? values.en;

/** Returns the name of the API's field for a translation, such as `nameKo` for `name`. */
export const fieldIn = (it: Language, field: string) =>
  it === "en" ? field : field + it[0]!.toUpperCase() + it.slice(1).replace("-", "");

/** Returns the translation of a field, if there is one. */
export const translationOf = (of: object, field: string, it = language) =>
  (of as Record<string, string | null>)[fieldIn(it, field)];
