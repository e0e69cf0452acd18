import { type ByLanguage, languages, type Language } from "../common/language";

/** Makes a value for each of the shop's languages, and for the two fields that the API requires. */
export const byLanguage = <T>(valueIn: (it: Language) => T) =>
  ({
    ko: valueIn("ko"),
    en: valueIn("en"),
    ...Object.fromEntries(languages.map((it) => [it, valueIn(it)])),
  }) as Record<Language, T>;

/**
 * Returns the text of the fields `name.en`, `name.ko` and so on, or undefined if all are empty. An
 * empty field is left out, and falls back when it is read.
 */
export function textOf(fields: Record<string, string>, name: string): ByLanguage | undefined {
  const texts = languages
    .map((it) => [it, fields[`${name}.${it}`]?.trim()])
    .filter(([, text]) => text);
  return texts.length > 0 ? Object.fromEntries(texts) : undefined;
}
