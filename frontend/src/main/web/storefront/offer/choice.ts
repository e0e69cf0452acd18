import type { Wine } from "../../common/api";
import { usePersistentState } from "../usePersistentState";

/** One wine of a release, an allocation or a ballot, as it is offered to this customer. */
export type Offered = {
  wine: Wine;
  price: number;
  /** The most units that the customer can choose. */
  limit: number;
  /**
   * The units that are left, if they can run out. A customer may choose more, and join the
   * waitlist.
   */
  left?: number;
  /** The units in other customers' unpaid orders, which may still come back. */
  unpaid?: number;
  /** The units in the customer's earlier orders. */
  taken?: number;
  cancellationMessage?: string;
};

/** Units by product id. */
export type Quantities = Record<string, number>;

export const quantitiesOf = (lines: { productId: string; quantity: number }[] = []): Quantities =>
  Object.fromEntries(lines.map((it) => [it.productId, it.quantity]));

/** The sums of a choice, in which each quantity is cut to its wine's limit. */
export function choiceOf(offered: Offered[], quantities: Quantities, minimumBottles = 0) {
  const quantityOf = ({ wine, limit }: Offered) => Math.min(quantities[wine.id] ?? 0, limit);
  const sum = (of: (it: Offered) => number) => offered.reduce((all, it) => all + of(it), 0);
  const obtainable = (unitsOf: (it: Offered) => number) =>
    sum((it) => Math.min(unitsOf(it), it.left ?? Infinity) * it.wine.packSize);
  // Only paid and withdrawn bottles lower the minimum, and the customer's earlier orders do not.
  const unsold = (it: Offered) => Math.min(it.limit, (it.left ?? Infinity) + (it.unpaid ?? 0));
  const minimum = Math.min(
    minimumBottles,
    sum((it) => (unsold(it) + (it.taken ?? 0)) * it.wine.packSize),
  );
  const most = obtainable((it) => it.limit);
  const lines = offered
    .map((it) => ({ productId: it.wine.id, quantity: quantityOf(it), price: it.price }))
    .filter((it) => it.quantity > 0);
  return {
    quantityOf,
    items: lines.map(({ productId, quantity }) => ({ productId, quantity })),
    bottles: sum((it) => quantityOf(it) * it.wine.packSize),
    lines,
    minimum,
    /** The bottles that the choice lacks to reach the minimum. */
    shortfall: Math.max(0, minimum - obtainable(quantityOf)),
    /** Whether bottles are left, but too few for the minimum until unpaid orders have ended. */
    awaitsOthers:
      most > 0 &&
      most <
        Math.min(
          minimum,
          sum((it) => unsold(it) * it.wine.packSize),
        ),
  };
}

export type Choice = ReturnType<typeof useChoice>;

/** What the customer has chosen from an offer. The browser remembers it under `key`. */
export function useChoice(
  key: string,
  offered: Offered[],
  minimumBottles: number | undefined,
  preset: Quantities = {},
) {
  const [chosen, remember] = usePersistentState(`chosen:${key}`, {
    quantities: {} as Quantities,
    acceptsFewer: true,
  });
  return {
    ...chosen,
    ...choiceOf(offered, { ...preset, ...chosen.quantities }, minimumBottles),
    change: (next: Partial<typeof chosen>) => remember({ ...chosen, ...next }),
  };
}
