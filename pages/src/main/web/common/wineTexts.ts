import type { Api, Stored, Wine } from "./api";
import { language } from "./language";

const inLanguage = <T>(text: T, korean: T | null | undefined) =>
  language === "ko" ? (korean ?? text) : text;

/**
 * These functions return a wine's texts in the reader's language, if the merchant has entered them
 * in that language.
 */
const nameOf = (wine: Pick<Wine, "name" | "nameKo">) => inLanguage(wine.name, wine.nameKo);
/**
 * Returns the title that product-service builds from producer, name, vintage and size. A wine that
 * an earlier version put into the basket has no title, so its name is used instead.
 */
export const titleOf = (wine: Wine) => inLanguage(wine.title, wine.titleKo) ?? nameOf(wine);

/** The title that the wine had when it was ordered. It is empty until the stock is reserved. */
export const orderedTitleOf = (line: { name?: string; nameKo?: string }) =>
  inLanguage(line.name, line.nameKo) ?? "";

export const producerOf = (wine: Wine) => inLanguage(wine.producer, wine.producerKo);
export const descriptionOf = (wine: Wine) =>
  inLanguage(wine.description, wine.descriptionKo) ?? wine.descriptionKo;

export const tastingNoteOf = (wine: Wine) =>
  inLanguage(wine.tastingNote, wine.tastingNoteKo) ?? wine.tastingNoteKo;

/**
 * Returns country, region, grapes, foods and critics in the reader's language. During a rolling update, the
 * previous version of product-service does not translate them.
 */
export const termsOf = (wine: Wine): Stored<Api["Names"], "pairings" | "critics"> =>
  wine.localized?.[language] ?? wine;
