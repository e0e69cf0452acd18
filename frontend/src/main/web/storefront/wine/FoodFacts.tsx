import { foodTexts as text } from "../../messages/later";
import type { Wine } from "../../common/api";
import { number } from "../../common/format";
import { allergensOf, ingredientsOf } from "../../common/wineTexts";
import { FactList } from "./FactList";

/** The food information that a shop in the EU has to show before the purchase. */
export function FoodFacts({ of: wine }: { of: Wine }) {
  const { energyKj, energyKcal, carbohydrate, sugars } = wine;
  const allergens = allergensOf(wine);
  const energy = [
    energyKj !== null && `${number(energyKj)} kJ`,
    energyKcal !== null && `${number(energyKcal)} kcal`,
  ]
    .filter(Boolean)
    .join(" / ");
  const nutrition = [
    energy && text.energy({ energy }),
    carbohydrate !== null && text.carbohydrate({ grams: carbohydrate }),
    sugars !== null && text.sugars({ grams: sugars }),
    carbohydrate !== null && text.negligible,
  ].filter(Boolean);
  const facts = [
    [text.allergens, allergens && <strong>{allergens}</strong>],
    [text.ingredients, ingredientsOf(wine)],
    [text.nutrition, nutrition.length > 0 && nutrition.map((line) => <p>{line}</p>)],
    [text.responsibleBusiness, wine.responsibleBusiness],
  ] as const;
  return <FactList of={facts} />;
}
