import { type ByLanguage, languages, type Language } from "../common/language";
import { knownLanguages } from "./languageName";

/**
 * Returns the languages for which a form has fields: those of the shop, and any other in which one of
 * its texts is written. Saving would otherwise delete the texts of a language that is switched off.
 */
export const languagesIn = (...texts: (ByLanguage | undefined)[]) => [
  ...new Set([...languages, ...knownLanguages.filter((it) => texts.some((text) => text?.[it]))]),
];

/** Makes a value for each of these languages, and for the two fields that the API requires. */
export const byLanguage = <T>(valueIn: (it: Language) => T, among = languages) =>
  ({
    ko: valueIn("ko"),
    en: valueIn("en"),
    ...Object.fromEntries(among.map((it) => [it, valueIn(it)])),
  }) as Record<Language, T>;

/**
 * Returns the text of the fields `name.en`, `name.ko` and so on, or undefined if all are empty. An
 * empty field is left out, and falls back when it is read.
 */
export function textOf(fields: Record<string, string>, name: string): ByLanguage | undefined {
  const texts = knownLanguages
    .map((it) => [it, fields[`${name}.${it}`]?.trim()])
    .filter(([, text]) => text);
  return texts.length > 0 ? Object.fromEntries(texts) : undefined;
}
