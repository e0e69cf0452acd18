import { expect, test } from "vitest";
import type { Wine } from "../../main/web/common/api";
import { openPage } from "./page";

const barolo = { id: "barolo", price: 90_000 } as Wine;
const chablis = { id: "chablis", price: 50_000 } as Wine;

function newTab() {
  openPage();
  return import("../../main/web/storefront/basket/basket");
}

test("a wine that is added twice has one line, with its latest price", async () => {
  const { basket, addToBasket } = await newTab();
  const reduced = { ...barolo, price: 80_000 };

  addToBasket(barolo, 1);
  addToBasket(reduced, 2);

  expect(basket.get()).toEqual([{ wine: reduced, quantity: 3 }]);
});

test("a line keeps its place when its quantity changes", async () => {
  const { basket, addToBasket, changeQuantity } = await newTab();
  addToBasket(barolo, 1);
  addToBasket(chablis, 2);

  changeQuantity(barolo, 6);

  expect(basket.get()).toEqual([
    { wine: barolo, quantity: 6 },
    { wine: chablis, quantity: 2 },
  ]);
});

test("the next visit finds the wines that were not removed", async () => {
  const { addToBasket, removeFromBasket } = await newTab();
  addToBasket(barolo, 1);
  addToBasket(chablis, 2);

  removeFromBasket(barolo);

  expect((await newTab()).basket.get()).toEqual([{ wine: chablis, quantity: 2 }]);
});

test("a basket that another tab has emptied is empty here, too", async () => {
  const { basket, addToBasket } = await newTab();
  addToBasket(barolo, 1);

  (await newTab()).removeFromBasket(barolo);
  dispatchEvent(new StorageEvent("storage", { key: "basket" }));

  expect(basket.get()).toEqual([]);
});
