import type { MixedCase } from "../../common/api";
import { basketCases, type BasketCase, type BasketLine } from "./basket";

function save(cases: BasketCase[]) {
  localStorage.setItem("basket-cases", JSON.stringify(cases));
  basketCases.set(cases);
}

export const quantityOfCase = ({ id }: MixedCase) =>
  basketCases.get().find(({ mixedCase }) => mixedCase.id === id)?.quantity ?? 0;

/** Stores the latest state of a case that is in the basket. The quantity 0 removes it. */
export const updateCase = (mixedCase: MixedCase, quantity = quantityOfCase(mixedCase)) =>
  save(
    basketCases
      .get()
      .map((it) => (it.mixedCase.id === mixedCase.id ? { mixedCase, quantity } : it))
      .filter((it) => it.quantity > 0),
  );

export function addCase(mixedCase: MixedCase, quantity = 1) {
  const there = quantityOfCase(mixedCase);
  if (there > 0) updateCase(mixedCase, there + quantity);
  else save([...basketCases.get(), { mixedCase, quantity }]);
}

export const isCaseInStock = ({ mixedCase: { archived, available, parts } }: BasketCase) =>
  !archived && available > 0 && parts.every(({ product }) => product.forSale);

/** Returns one line for each wine, with its singles and its units in the cases. */
export function mergedLines(singles: BasketLine[], cases: BasketCase[]) {
  const inCases = cases.flatMap(({ mixedCase, quantity }) =>
    mixedCase.parts.map((part) => ({ wine: part.product, quantity: part.quantity * quantity })),
  );
  const lines = new Map<string, BasketLine>();
  for (const line of [...singles, ...inCases]) {
    const { wine, quantity } = lines.get(line.wine.id) ?? { ...line, quantity: 0 };
    lines.set(wine.id, { wine, quantity: quantity + line.quantity });
  }
  return [...lines.values()];
}

/** Returns the units of a wine that the cases take, apart from those that are sold out. */
export const unitsIn = (cases: BasketCase[], wineId: string) =>
  mergedLines([], cases.filter(isCaseInStock)).find(({ wine }) => wine.id === wineId)?.quantity ??
  0;

/** Returns the singles that the stock has left. The basket's cases are served first. */
export const singlesLeft = ({ wine }: BasketLine, cases: BasketCase[]) =>
  Math.max(0, wine.available - unitsIn(cases, wine.id));

/** Returns how many of a case the stock has left after the cases above it in the basket. */
export function casesLeft(line: BasketCase, cases: BasketCase[]) {
  const above = cases.slice(0, cases.indexOf(line));
  const { available, parts } = line.mixedCase;
  const complete = parts.map(({ product, quantity }) =>
    Math.floor((product.available - unitsIn(above, product.id)) / quantity),
  );
  return Math.max(0, Math.min(available, ...complete));
}
