import type { Api, Wine } from "../../common/api";
import type { Language } from "../../common/language";
import { translationFields, type TRANSLATED } from "./fieldLabels";

type Translation = `${(typeof TRANSLATED)[number]}${Capitalize<Language>}`;

/** What the merchant enters about a wine. A translation is treated like its English text. */
type Field = Exclude<keyof Api["NewProduct"] & keyof Wine, Translation>;

type Rule<Value> = "copy" | (null extends Value ? "clear" : never) | ((wine: Wine) => Value);

/**
 * What becomes of each field in the next vintage. The type demands all fields, so a new one does
 * not compile until it has a rule here. Clear a field that is true of one vintage only.
 */
const RULES: { [F in Field]: Rule<Wine[F]> } = {
  name: "copy",
  producer: "copy",
  type: "copy",
  country: "copy",
  region: "copy",
  grapes: "copy",
  vintage: ({ vintage }) => vintage && vintage + 1,
  nonVintage: "copy",
  bottleMl: "copy",
  packSize: "copy",
  // The first seven digits of an LWIN name the wine, and the next ones its vintage.
  lwin: ({ lwin }) => lwin?.slice(0, 7) ?? null,
  sku: "clear",
  barcode: "copy",
  barcodeOnCase: "copy",
  abv: "copy",
  price: "copy",
  status: "copy",
  forSale: "copy",
  featured: "copy",
  advertised: "copy",
  description: "copy",
  tastingNote: "clear",
  pairings: "copy",
  allergens: "copy",
  ingredients: "copy",
  responsibleBusiness: "copy",
  energyKj: "clear",
  energyKcal: "clear",
  carbohydrate: "clear",
  sugars: "clear",
  scores: () => [],
  facts: "copy",
};

/** Returns the values with which the form of a wine's next vintage begins. It copies no photos. */
export function nextVintageOf(wine: Wine): Wine {
  const changes = Object.entries(RULES).flatMap(([field, rule]): [string, unknown][] => {
    if (rule === "copy") return [];
    if (rule !== "clear") return [[field, rule(wine)]];
    return [field, ...translationFields(field)].filter((it) => it in wine).map((it) => [it, null]);
  });
  return { ...wine, ...Object.fromEntries(changes) };
}
