import { language, languages, type Language } from "../common/language";

/** Makes a value for each of the shop's languages, and for the two fields that the API requires. */
export const byLanguage = <T>(valueIn: (it: Language) => T) =>
  ({
    ko: valueIn("ko"),
    en: valueIn("en"),
    ...Object.fromEntries(languages.map((it) => [it, valueIn(it)])),
  }) as Record<Language, T>;

/**
 * Returns the text of the fields `name.en`, `name.ko` and so on, or undefined if all are empty. An
 * empty field gets the English text, or else another one.
 */
export function textOf(fields: Record<string, string>, name: string) {
  const texts = byLanguage((it) => fields[`${name}.${it}`]?.trim());
  const fallback = texts.en || texts[language] || Object.values(texts).find(Boolean);
  return fallback ? byLanguage((it) => texts[it] || fallback) : undefined;
}
