import type { Wine } from "../../common/api";
import { shop } from "../../common/shop";
import { allergensOf, ingredientsOf } from "../../common/wineTexts";
import { text } from "../text";

const words = text.foodInformation;

const lacksAny = (...amounts: (number | null)[]) => amounts.some((it) => typeof it !== "number");

/**
 * Returns the food information that the law requires of this wine and that it lacks (EU: Regulation
 * 1169/2011, article 14; Regulation 2021/2117). A non-vintage wine counts as recent. The preview of
 * an import applies the same rule in `PlannedRow`.
 */
export function missingFoodInformation(wine: Wine) {
  const from = shop.ingredientsFromVintage;
  if (!from || wine.type === "GOODS") return [];
  const isRecent = wine.nonVintage || (wine.vintage ?? 0) >= from;
  return [
    !allergensOf(wine) && words.allergens,
    lacksAny(wine.abv) && words.alcohol,
    !wine.responsibleBusiness?.trim() && words.responsibleBusiness,
    isRecent && !ingredientsOf(wine) && words.ingredients,
    isRecent && lacksAny(wine.energyKj, wine.energyKcal) && words.energy,
    // The wine's page declares the other nutrients as negligible.
    isRecent && lacksAny(wine.carbohydrate, wine.sugars) && words.nutrients,
  ].filter((it) => it !== false);
}

/** Warns staff without blocking them, because a wine may have no allergens or be exempt. */
export function FoodNotice({ of: wine }: { of: Wine | undefined }) {
  const missing = wine ? missingFoodInformation(wine) : [];
  return missing.length > 0 ? (
    <p class="notice warning">{words.missing({ list: missing.join(", ") })}</p>
  ) : null;
}
