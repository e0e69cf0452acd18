import type { MixedCase, Wine } from "../../common/api";
import { createStore } from "../../common/store";

export type BasketLine = { wine: Wine; quantity: number };

export type BasketCase = { mixedCase: MixedCase; quantity: number };

const read = (key: string) => JSON.parse(localStorage.getItem(key) ?? "[]");

/** The wines in the basket. Stored in this browser only; they are not reserved. */
export const basket = createStore<BasketLine[]>(read("basket"));

/** The mixed cases in the basket. The code that changes them is not in the first download. */
export const basketCases = createStore<BasketCase[]>(read("basket-cases"));

// Another tab may change the basket.
addEventListener("storage", () => {
  basket.set(read("basket"));
  basketCases.set(read("basket-cases"));
});

function save(lines: BasketLine[]) {
  localStorage.setItem("basket", JSON.stringify(lines));
  basket.set(lines);
}

const without = ({ id }: Wine) => basket.get().filter(({ wine }) => wine.id !== id);

export function addToBasket(wine: Wine, quantity: number) {
  const there = basket.get().find((line) => line.wine.id === wine.id)?.quantity ?? 0;
  save([...without(wine), { wine, quantity: there + quantity }]);
}

export function changeQuantity(wine: Wine, quantity: number) {
  save(basket.get().map((line) => (line.wine.id === wine.id ? { wine, quantity } : line)));
}

export const updateWine = (wine: Wine) =>
  save(basket.get().map((line) => (line.wine.id === wine.id ? { ...line, wine } : line)));

export const removeFromBasket = (wine: Wine) => save(without(wine));

export const isInStock = ({ wine }: BasketLine) => wine.forSale && wine.available > 0;
