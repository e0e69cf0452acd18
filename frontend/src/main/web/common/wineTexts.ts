import type { Wine } from "./api";
import { number } from "./format";
import { language, localized, translationOf, translations } from "./language";

/** A stored title ends in a size such as "1.5 L", which French writes with a comma. */
export const withLocalSize = (title: string) =>
  title.replace(/\d\.\d+(?= L$)/, (litres) => number(+litres));

/** Returns the title that product-service builds from producer, name, vintage and size. */
export const titleOf = (wine: Wine) => withLocalSize(translationOf(wine, "title") ?? wine.title);

/** The title that the wine had when it was ordered. It is empty until the stock is reserved. */
export const orderedTitleOf = (line: { name?: string }) =>
  withLocalSize(translationOf(line, "name") ?? line.name ?? "");

export const producerOf = (wine: Wine) => translationOf(wine, "producer") ?? wine.producer;

/** The merchant may have written an optional text in neither the reader's language nor English. */
const inAnyLanguage = (field: keyof Wine) => (wine: Wine) =>
  [language, "en" as const, ...translations]
    .map((it) => translationOf(wine, field, it))
    .find(Boolean);

export const descriptionOf = inAnyLanguage("description");
export const tastingNoteOf = inAnyLanguage("tastingNote");
export const allergensOf = inAnyLanguage("allergens");
export const ingredientsOf = inAnyLanguage("ingredients");

/** Returns country, region, grapes, foods and critics in the reader's language. */
export const termsOf = (wine: Wine) => localized(wine.localized);

/** Returns the country and the narrowest region, such as "France, Margaux". */
export function originOf(wine: Wine) {
  const { country, region } = termsOf(wine);
  return region ? `${country}, ${region.split(", ").at(-1)}` : country;
}
