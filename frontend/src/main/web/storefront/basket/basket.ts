import type { Wine } from "../../common/api";
import { createStore } from "../../common/store";

export type BasketLine = { wine: Wine; quantity: number };

/** The wines in the basket. Stored in this browser only; they are not reserved. */
export const basket = createStore<BasketLine[]>(read());

function read(): BasketLine[] {
  return JSON.parse(localStorage.getItem("basket") ?? "[]");
}

// Another tab may change the basket.
addEventListener("storage", ({ key }) => {
  if (key === "basket" || key === null) basket.set(read());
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
