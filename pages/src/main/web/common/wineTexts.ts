import type { Wine } from "./api";
import { language } from "./language";

const inLanguage = <T>(text: T, korean: T | null | undefined) =>
  language === "ko" ? (korean ?? text) : text;

/** Returns the title that product-service builds from producer, name, vintage and size. */
export const titleOf = (wine: Wine) => inLanguage(wine.title, wine.titleKo);

/** The title that the wine had when it was ordered. It is empty until the stock is reserved. */
export const orderedTitleOf = (line: { name?: string; nameKo?: string }) =>
  inLanguage(line.name, line.nameKo) ?? "";

export const producerOf = (wine: Wine) => inLanguage(wine.producer, wine.producerKo);
export const descriptionOf = (wine: Wine) =>
  inLanguage(wine.description, wine.descriptionKo) ?? wine.descriptionKo;

export const tastingNoteOf = (wine: Wine) =>
  inLanguage(wine.tastingNote, wine.tastingNoteKo) ?? wine.tastingNoteKo;

/** Returns country, region, grapes, foods and critics in the reader's language. */
export const termsOf = (wine: Wine) => wine.localized[language];
