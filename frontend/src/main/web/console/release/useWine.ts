import { apiPath } from "../../common/apiPath";
import { get } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import type { PlanValues } from "./plan";

/** Loads a wine. After the id has changed, it returns nothing until the new wine has arrived. */
export function useWine(id: string | undefined) {
  const wine = useLoaded(id && apiPath("/api/products/{id}", { id })).data;
  return wine?.id === id ? wine : undefined;
}

/** Returns the typed name of a sale, or else the title of its first wine. */
export async function nameOf({ name, items }: PlanValues) {
  const path = apiPath("/api/products/{id}", { id: items[0]!.productId });
  return name.trim() || titleOf(await get(path)).slice(0, 200);
}
