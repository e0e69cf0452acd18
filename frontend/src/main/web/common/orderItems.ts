import type { Api, Order } from "./api";
import { boughtLinesOf, isNothingKept, type BoughtLine } from "./bought";
import { localized } from "./language";
import { orderedTitleOf } from "./wineTexts";

type Line = { productId: string; quantity: number };

type WithCases = { cases?: Api["OrderCase"][] | undefined };

/** A mixed case of an order. Each of its `wines` has the units in all of these cases. */
export type CaseItem<L = BoughtLine> = Api["OrderCase"] & { wines: L[] };

const unitsIn = ({ parts, quantity }: Api["OrderCase"], wineId: string) =>
  quantity * (parts.find(({ productId }) => productId === wineId)?.quantity ?? 0);

/** Returns the units of a line that are in none of the order's mixed cases. */
export const singlesOf = ({ cases = [] }: WithCases, { productId, quantity }: Line) =>
  cases.reduce((rest, it) => rest - unitsIn(it, productId), quantity);

/** Splits an order's lines, of which each wine has one, into its mixed cases and its singles. */
export function splitByCase<L extends Line>(order: WithCases & { lines: L[] }) {
  const cases: CaseItem<L>[] = (order.cases ?? []).map((it) => ({
    ...it,
    wines: order.lines
      .map((line) => ({ ...line, quantity: unitsIn(it, line.productId) }))
      .filter(({ quantity }) => quantity > 0),
  }));
  const singles: L[] = order.lines
    .map((line) => ({ ...line, quantity: singlesOf(order, line) }))
    .filter(({ quantity }) => quantity > 0 || cases.length === 0);
  return { cases, singles };
}

/**
 * Returns the items that were paid for. Refunded units are singles, unless all are refunded. Each
 * `amount` is the list price of what is left of the item, so the amounts add up to the subtotal.
 */
export function boughtItemsOf(order: Order) {
  const { cases, singles } = splitByCase({ lines: boughtLinesOf(order), cases: order.cases });
  return {
    cases: cases.map((it) => {
      const listPrice = it.wines.reduce((sum, wine) => sum + wine.unitPrice * wine.quantity, 0);
      const refunded = isNothingKept(order) ? it.quantity : 0;
      return { ...it, listPrice, refunded, amount: refunded ? 0 : listPrice };
    }),
    singles: singles.map((line) => {
      const refunded = Math.min(line.refunded, line.quantity);
      return { ...line, refunded, amount: line.unitPrice * (line.quantity - refunded) };
    }),
  };
}

export type BoughtItems = ReturnType<typeof boughtItemsOf>;

/** Returns the title and the quantity of each item, the mixed cases first. */
export const titledItems = ({
  cases,
  singles,
}: ReturnType<typeof splitByCase<Line & { name?: string }>>) => [
  ...cases.map(({ name, quantity }) => ({ title: localized(name), quantity })),
  ...singles.map((line) => ({ title: orderedTitleOf(line), quantity: line.quantity })),
];
