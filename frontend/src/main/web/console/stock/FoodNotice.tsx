import type { Wine, WineType } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import type { Fields } from "../../common/Field";
import { useLoaded } from "../../common/useLoaded";
import { text } from "../text";

const words = text.foodInformation;

/** Warns staff without blocking them, because a wine may have no allergens or be exempt. */
export function FoodNotice({ of: wine }: { of: Pick<Wine, "missingFoodInformation"> | undefined }) {
  const list = wine?.missingFoodInformation.map((it) => words.kinds[it]).join(", ");
  return list ? <p class="notice warning">{words.missing({ list })}</p> : null;
}

/** The notice for the form of a wine that is not saved yet. */
export function DraftFoodNotice({ of: values }: { of: Fields }) {
  const { data = [] } = useLoaded(
    apiPath("/api/products/food-information/missing", {
      type: (values["type"] || undefined) as WineType | undefined,
      vintage: /^\d{4}$/.test(values["vintage"] ?? "") ? Number(values["vintage"]) : undefined,
      nonVintage: values["nonVintage"] === "true",
      filled: Object.keys(values).filter((name) => values[name]!.trim()),
    }),
  );
  return <FoodNotice of={{ missingFoodInformation: data }} />;
}
