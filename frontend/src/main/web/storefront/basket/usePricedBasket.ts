import { pricesOf } from "../coupons";
import { basketCases, isInStock, type BasketLine } from "./basket";
import { isCaseInStock, mergedLines } from "./cases";
import { usePriceQuote } from "./usePriceQuote";

/**
 * Returns what can be ordered from the basket, and its prices. Without a quote these are the list
 * prices: the server prices the order anyway, and `usePaymentPlan` stops at another total.
 */
export function usePricedBasket(basket: BasketLine[], isOrdering: boolean) {
  const singles = basket.filter(isInStock);
  const cases = basketCases.use().filter(isCaseInStock);
  const lines = mergedLines(singles, cases);
  const mixedCases = cases.map(({ mixedCase, quantity }) => ({ caseId: mixedCase.id, quantity }));
  const { subtotal } = pricesOf(lines);
  const request = { lines: lines.map(unitsOf), cases: mixedCases };
  const quote = usePriceQuote(request, subtotal, isOrdering);
  return {
    /** All bottles, including those of the cases. */
    lines,
    subtotal,
    quote,
    prices: pricesOf(lines, quote),
    contents: { lines: singles.map(unitsOf), mixedCases },
  };
}

const unitsOf = ({ wine, quantity }: BasketLine) => ({ productId: wine.id, quantity });
