import { fieldIn, translations, type Language } from "../../common/language";
import { messages } from "../../messages";
import { knownLanguages, languageName } from "../languageName";
import { text } from "../text";

/** The fields of a wine that have a further field for each language. */
export const TRANSLATED = [
  "name",
  "producer",
  "description",
  "tastingNote",
  "allergens",
  "ingredients",
] as const;

export const translationFields = (field: string) => translations.map((it) => fieldIn(it, field));

export const translationLabel = (field: string, code: Language) =>
  text.translated({ field, code, language: languageName(code) });

const { fields } = text.wineImport;

/** The labels of the fields that a file can have. A field without one has that of the wine's page. */
export const IMPORT_LABELS: Record<string, string> = {
  ...messages.wine.facts,
  ...fields,
  ...Object.fromEntries(
    TRANSLATED.flatMap((field) =>
      knownLanguages
        .filter((it) => it !== "en")
        .map((it) => [fieldIn(it, field), translationLabel(fields[field], it)]),
    ),
  ),
};
