import type { Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { useLoaded } from "../../common/useLoaded";

/**
 * Returns a function that gives the free units of one of these wines, or undefined until they are
 * known. A wine that takes no orders, such as a draft, has none `available`, so they are looked up.
 */
export function useFreeUnits(wines: (Wine | undefined)[]) {
  const ids = wines.flatMap((wine) => (wine && !wine.forSale ? [wine.id] : []));
  const { data } = useLoaded(
    ids.length > 0 ? apiPath("/api/products/stock/unclaimed", { ids }) : undefined,
    () => 5_000,
  );
  return ({ id, forSale, available }: Wine) =>
    forSale ? available : data?.find(({ productId }) => productId === id)?.units;
}
