import { placeholderOf } from "../useTotal";
import { basketCases, isInStock, type BasketLine } from "./basket";
import { isCaseInStock, mergedLines } from "./cases";

/** Returns what can be ordered from the basket. */
export function useBasketContents(basket: BasketLine[]) {
  const singles = basket.filter(isInStock);
  const cases = basketCases.use().filter(isCaseInStock);
  const lines = mergedLines(singles, cases);
  const mixedCases = cases.map(({ mixedCase, quantity }) => ({ caseId: mixedCase.id, quantity }));
  return {
    /** All bottles, including those of the cases. */
    lines,
    subtotal: placeholderOf(lines.map(({ wine, quantity }) => ({ price: wine.price, quantity }))),
    request: { lines: lines.map(unitsOf), cases: mixedCases },
    contents: { lines: singles.map(unitsOf), mixedCases },
  };
}

const unitsOf = ({ wine, quantity }: BasketLine) => ({ productId: wine.id, quantity });
