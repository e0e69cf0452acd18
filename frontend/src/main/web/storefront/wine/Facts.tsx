import type { ComponentChildren } from "preact";
import { messages } from "../../messages";
import type { Wine } from "../../common/api";
import { sizeOf } from "../../common/pictures";
import {
  allergensOf,
  ingredientsOf,
  producerOf,
  tastingNoteOf,
  termsOf,
} from "../../common/wineTexts";
import { Glass } from "../Glass";
import { laterPart } from "../laterPart";
import { FactList } from "./FactList";

const FoodFacts = laterPart((later) => later.FoodFacts);

const hasFoodFacts = (wine: Wine) =>
  (allergensOf(wine) ??
    ingredientsOf(wine) ??
    wine.responsibleBusiness ??
    wine.energyKj ??
    wine.energyKcal ??
    wine.carbohydrate ??
    wine.sugars) !== null;

/** What the merchant has entered about a wine. A fact that is not known is left out. */
export function Facts({ of: wine }: { of: Wine }) {
  const text = messages.wine.facts;
  const { country, region, grapes, pairings, critics } = termsOf(wine);
  const scores = wine.scores.map(({ critic, points, outOf }, index) => (
    <p>
      <b>{points}</b>/{outOf} {critics[index] ?? critic}
    </p>
  ));
  const facts: [name: string, value: ComponentChildren][] = [
    [text.tastingNote, tastingNoteOf(wine)],
    [text.pairings, pairings.join(", ")],
    [text.scores, scores.length && scores],
    [text.producer, producerOf(wine)],
    [
      text.type,
      wine.type !== "GOODS" && (
        <>
          <Glass type={wine.type} /> {messages.types[wine.type]}
        </>
      ),
    ],
    [text.from, region ? `${country}, ${region}` : country],
    [text.grapes, grapes.join(", ")],
    [text.vintage, wine.vintage ?? (wine.nonVintage && text.severalYears)],
    [text.size, sizeOf(wine)],
    [text.alcohol, wine.abv !== null && messages.percent({ percent: wine.abv })],
    ...wine.facts.map(({ label, value }): [string, string] => [label, value]),
  ];
  return (
    <>
      <FactList of={facts} />
      {hasFoodFacts(wine) && <FoodFacts of={wine} />}
    </>
  );
}
