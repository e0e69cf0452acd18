import { beforeEach, expect, test, vi } from "vitest";
import type { MixedCase, Order, Wine } from "../../main/web/common/api";
import { basket, basketCases } from "../../main/web/storefront/basket/basket";
import { refillBasket } from "../../main/web/storefront/order/refillBasket";

const catalogue = vi.hoisted(() => new Map<string, unknown>());

vi.mock("../../main/web/common/getIfExists", () => ({
  getIfExists: async (path: string) => catalogue.get(path),
}));

const wineOf = (id: string, available = 10) =>
  ({ id, title: id, available, forSale: true, packSize: 1, bottleMl: 750 }) as Wine;
const singles = (productId: string, quantity: number) => ({
  productId,
  name: productId,
  quantity,
  refunded: 0,
});
const trios = { caseId: "trio", name: "Trio", quantity: 2, refunded: 0 };

/** Two cases of two reds and a white, and three more reds. */
const order = { items: [trios, singles("red", 3)] } as Order;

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

test.each([
  [1, 0, ["1 trio", "3 red"]],
  [2, 3, ["2 trio", "3 red"]],
])("with %i cases and %i reds refunded, ordering again gives %j", async (cases, reds, expected) => {
  const items = [
    { ...trios, refunded: cases },
    { ...singles("red", 3), refunded: reds },
  ];

  await refillBasket({ items } as Order);

  expect(inBasket()).toEqual(expected);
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
  await refillBasket({
    items: [singles("red", 7), singles("white", 2)],
    requestedCases: [{ caseId: "trio", quantity: 2 }],
  } as Order);

  expect(inBasket()).toEqual(["2 trio", "3 red"]);
});
