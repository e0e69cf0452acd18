import { beforeEach, expect, test, vi } from "vitest";
import type { MixedCase, Order, Wine } from "../../main/web/common/api";
import { boughtItemsOf } from "../../main/web/common/orderItems";
import { basket, basketCases } from "../../main/web/storefront/basket/basket";
import { refillBasket } from "../../main/web/storefront/order/refillBasket";

const catalogue = vi.hoisted(() => new Map<string, unknown>());

vi.mock("../../main/web/common/getIfExists", () => ({
  getIfExists: async (path: string) => catalogue.get(path),
}));

const wineOf = (id: string, available = 10) =>
  ({ id, title: id, available, forSale: true, packSize: 1, bottleMl: 750 }) as Wine;
const lineOf = (productId: string, unitPrice: number, quantity: number) => ({
  productId,
  name: productId,
  unitPrice,
  quantity,
  amount: unitPrice * quantity,
  discount: 0,
});

/** Two cases of two reds and a white, and three more reds. */
const lines = [lineOf("red", 100, 7), lineOf("white", 50, 2)];
const parts = [
  { productId: "red", quantity: 2 },
  { productId: "white", quantity: 1 },
];
const order = {
  lines,
  cases: [{ caseId: "trio", name: { en: "Trio" }, quantity: 2, price: 220, parts }],
} as Order;

function stock(reds: number, mixedCase: Partial<MixedCase> = {}) {
  const [red, white] = [wineOf("red", reds), wineOf("white")];
  catalogue.set("/api/products/red", red).set("/api/products/white", white);
  catalogue.set("/api/mixed-cases/trio", {
    id: "trio",
    name: { en: "Trio" },
    available: Math.floor(reds / 2),
    parts: [
      { product: red, quantity: 2 },
      { product: white, quantity: 1 },
    ],
    ...mixedCase,
  });
}

const inBasket = () => [
  ...basketCases.get().map((it) => `${it.quantity} ${it.mixedCase.id}`),
  ...basket.get().map((it) => `${it.quantity} ${it.wine.id}`),
];

beforeEach(() => {
  basket.set([]);
  basketCases.set([]);
  stock(10);
});

test("an order's items are its cases with their wines, and then its singles", () => {
  expect(boughtItemsOf(order)).toMatchObject({
    cases: [{ quantity: 2, amount: 500, wines: [{ quantity: 4 }, { quantity: 2 }] }],
    singles: [{ productId: "red", quantity: 3, amount: 300 }],
  });
});

test("refunded bottles are singles, until the whole order is refunded", () => {
  const refunded = (reds: number, whites: number) => [
    { ...lineOf("red", 100, 8), refunded: reds },
    { ...lineOf("white", 50, 2), refunded: whites },
  ];

  expect(boughtItemsOf({ ...order, bought: refunded(1, 0) })).toMatchObject({
    cases: [{ refunded: 0, amount: 500 }],
    singles: [{ quantity: 4, refunded: 1, amount: 300 }],
  });
  expect(boughtItemsOf({ ...order, bought: refunded(8, 2) })).toMatchObject({
    cases: [{ refunded: 2, amount: 0 }],
    singles: [{ quantity: 4, refunded: 4, amount: 0 }],
  });
});

test("ordering again keeps the case, and a second click adds nothing", async () => {
  expect(await refillBasket(order)).toEqual({ missing: [], hasAny: true });
  expect(await refillBasket(order)).toEqual({ missing: [], hasAny: true });

  expect(inBasket()).toEqual(["2 trio", "3 red"]);
});

test("ordering again serves the cases first, and names what is short", async () => {
  stock(5);

  const { missing } = await refillBasket(order);

  expect(inBasket()).toEqual(["2 trio", "1 red"]);
  expect(missing).toEqual([expect.stringContaining("red")]);
});

test("a case that is no longer sold does not become loose bottles", async () => {
  stock(10, { archived: true });

  expect(await refillBasket(order)).toEqual({ missing: ["Trio"], hasAny: true });
  expect(inBasket()).toEqual(["3 red"]);
});

test("an order that got no stock is ordered again with its case", async () => {
  await refillBasket({ lines, requestedCases: [{ caseId: "trio", quantity: 2 }] } as Order);

  expect(inBasket()).toEqual(["2 trio", "3 red"]);
});
