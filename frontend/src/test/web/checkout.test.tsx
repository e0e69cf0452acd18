import { render } from "preact";
import { act } from "preact/test-utils";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import type { MixedCase, Order, OrderCheckout, PriceQuote, Wine } from "../../main/web/common/api";
import { pushedCheckouts } from "../../main/web/common/live";
import { isLoggedIn } from "../../main/web/common/session";
import type { User } from "../../main/web/common/user";
import { remember } from "../../main/web/common/user";
import { shop } from "../../main/web/common/shop";
import {
  addToBasket,
  basket,
  basketCases,
  removeFromBasket,
} from "../../main/web/storefront/basket/basket";
import { setBasketOrder } from "../../main/web/storefront/basket/basketOrder";
import { BasketPage } from "../../main/web/storefront/basket/BasketPage";
import { addCase } from "../../main/web/storefront/basket/cases";
import { usePriceQuote } from "../../main/web/storefront/basket/usePriceQuote";
import { AwaitingPayment } from "../../main/web/storefront/order/AwaitingPayment";
import { OrderSummary } from "../../main/web/storefront/order/OrderSummary";
import { startSession } from "../../main/web/storefront/order/paymentSession";
import { placeOrder } from "../../main/web/storefront/order/placeOrder";

/** Requests for any other path fail as in an outage. */
const responses = vi.hoisted(() => new Map<string | undefined, unknown>());

vi.mock("../../main/web/common/useLoaded", () => ({
  useLoaded: (path?: string) => ({
    data: responses.get(path),
    isUnavailable: !responses.has(path),
  }),
}));
vi.mock("../../main/web/common/live", () => ({
  pushedOrders: new Map(),
  pushedCheckouts: new Map(),
  isConnected: () => true,
  useChanges: () => {},
}));
vi.mock("../../main/web/common/pictures");
vi.mock("../../main/web/common/session", { spy: true });
vi.mock("../../main/web/storefront/basket/usePriceQuote");
vi.mock("../../main/web/storefront/order/paymentSession");
vi.mock("../../main/web/storefront/order/placeOrder");

const wineOf = (id: string, price: number) =>
  ({ id, title: id, price, packSize: 1, available: 9, forSale: true }) as Wine;
const barolo = wineOf("barolo", 90_000);
const chablis = wineOf("chablis", 50_000);
const trio = {
  id: "trio",
  name: { en: "Trio" },
  price: 240_000,
  listPrice: 270_000,
  available: 3,
  parts: [{ product: barolo, quantity: 3 }],
} as MixedCase;
const order = {
  id: "order",
  status: "NOTPAYED",
  displayStatus: "NOTPAYED",
  actions: { pay: { allowed: true }, cancel: { allowed: true }, cancelItems: { allowed: true } },
  lines: [{ productId: "barolo", quantity: 2 }],
  subtotal: 180_000,
  total: 180_000,
  totalWith: { pickup: 180_000, delivery: 183_000 },
  paymentDueAt: new Date(Date.now() + 3_600_000).toISOString(),
} as Order;
const stores = ["North", "South"].map((id) => ({
  id,
  name: { en: id },
  address: { en: "1 Way" },
  hours: { en: "9–18" },
}));

const root = document.body.appendChild(document.createElement("div"));
const input = (selector: string) => root.querySelector<HTMLInputElement>(selector)!;
const click = (selector: string) => act(async () => input(selector).click());
const showBasket = () => act(() => render(<BasketPage />, root));
const showWin = () =>
  act(() => render(<AwaitingPayment order={order} reload={async () => {}} />, root));
const leave = () => act(() => render(null, root));
const quoted = (quote: Partial<PriceQuote>, isLoading = false) =>
  vi
    .mocked(usePriceQuote)
    .mockReturnValue({ quote: { items: [], promoCodes: [], ...quote } as PriceQuote, isLoading });
const logIn = (id: string) => remember({ id, name: id } as User);

beforeEach(() => {
  vi.useFakeTimers();
  vi.resetAllMocks();
  vi.mocked(usePriceQuote).mockReturnValue({ quote: undefined, isLoading: false });
  sessionStorage.clear();
  shop.ageToConfirm = 19;
  pushedCheckouts.clear();
  responses.clear();
  responses
    .set("/api/stores", stores)
    .set("/api/checkout", { stores, methods: [{ method: "PROVIDER" }] })
    .set("/api/fulfilment", { pickup: true, delivery: true, deliveryCost: 3_000, deliveryDays: 2 })
    .set("/api/addresses/rules", {
      countries: ["KR"],
      withoutPostalCode: [],
      optionalPostalCode: [],
      phoneRequired: false,
    });
  logIn("kim");
  setBasketOrder(null);
  basket.set([]);
  basketCases.set([]);
  addToBasket(barolo, 2);
  addToBasket(chablis, 1);
});

afterEach(leave);

test("a winner sees every delivery method with its price, and the delivery time", async () => {
  await showWin();

  expect(
    [...root.querySelectorAll(".places label")].map((it) =>
      it.textContent.replace(/\s+/g, " ").trim(),
    ),
  ).toEqual([
    "Deliver to an address 3,000 won Domestic orders arrive within 2 working days.",
    "Pick up at North Free 1 Way, 9–18",
    "Pick up at South Free 1 Way, 9–18",
  ]);
});

const checkout: OrderCheckout = {
  methods: [{ method: "PROVIDER" }],
  saved: { fulfilmentType: "PICKUP", storeId: "South", confirmedAge: 19, addresses: [] },
};

test.each([
  ["pushed", () => pushedCheckouts.set("order", checkout)],
  ["loaded", () => responses.set("/api/orders/order/checkout", checkout)],
])("a winner pays with the store and the age of a %s checkout", async (_, deliver) => {
  deliver();
  await showWin();

  await click(".primary");

  expect(startSession).toHaveBeenCalledExactlyOnceWith(order, {
    fulfilment: { type: "PICKUP", storeId: "South" },
    confirmedAge: 19,
  });
});

test("a winner confirms the age again if the shop has raised it", async () => {
  shop.ageToConfirm = 20;
  pushedCheckouts.set("order", checkout);
  await showWin();

  await click(".primary");

  expect(startSession).not.toHaveBeenCalled();
  expect(input(".age input").checked).toBe(false);
});

test.each([
  [180_000, "187,000"],
  [270_000, "183,000"],
])("a quote for a subtotal of %i makes the total %s", async (subtotal, total) => {
  const place = { country: "KR", postalCode: "63122" };
  const address = { ...place, recipient: "Kim", phone: "010-1234-5678", line1: "1 Home-ro" };
  responses.set("/api/fulfilment", { delivery: true, deliveryCost: 3_000, deliveryVaries: true });
  pushedCheckouts.set("order", {
    ...checkout,
    saved: { fulfilmentType: "DELIVERY", addresses: [{ id: "earlier", address, own: true }] },
    addressQuote: { ...place, subtotal, quote: { cost: 7_000, total: 187_000 } },
  });

  await showWin();

  expect(input("[name=line1]").value).toBe("1 Home-ro");
  expect(input(".primary").textContent).toContain(total);
});

const sentTo = (recipient: string, line1: string, own: boolean) => ({
  id: line1,
  own,
  address: { recipient, line1, country: "KR", postalCode: "63122", phone: "" },
});

test.each([
  [true, "1 Home-ro"],
  [false, ""],
])("after a gift, an earlier address with own = %s preselects '%s'", async (own, line1) => {
  const addresses = [sentTo("Lee Jun", "2 Gift-ro", false), sentTo("Kim", "1 Home-ro", own)];
  pushedCheckouts.set("order", { ...checkout, saved: { fulfilmentType: "DELIVERY", addresses } });

  await showWin();

  expect(input("[name=line1]").value).toBe(line1);
  expect(root.querySelector("option")!.textContent).toContain("Lee Jun");
});

test("a winner whose saved choices are unavailable has to choose", async () => {
  await showWin();
  await click(".age input");

  await click(".primary");
  expect(startSession).not.toHaveBeenCalled();

  await click("[value=North]");
  await click(".primary");
  expect(startSession).toHaveBeenCalledOnce();
});

test.each([
  ["kim", true],
  ["lee", false],
])("the draft of kim is restored for %s: %s", async (id, isRestored) => {
  await showWin();
  await click("[value=South]");
  vi.advanceTimersByTime(1);
  await leave();

  logIn(id);
  await showWin();

  expect(input("[value=South]").checked).toBe(isRestored);
});

test.each([{ available: 0 }, { forSale: false }])(
  "a wine with %o is left out of the total and the order",
  async (change) => {
    responses.set("/api/products/barolo", { ...barolo, ...change });
    vi.mocked(placeOrder).mockResolvedValue({ ...order, status: "STOCK_OUT" });
    await showBasket();
    await click(".age input");

    await click(".primary");

    expect(input(".line").textContent).toContain("Sold out");
    expect(input(".total").textContent).toContain("50,000");
    expect(vi.mocked(placeOrder).mock.lastCall![0].lines).toEqual([
      { productId: "chablis", quantity: 1, expectedPrice: 50_000 },
    ]);
  },
);

test("a quantity above the stock places no order", async () => {
  responses.set("/api/products/barolo", { ...barolo, available: 1 });
  await showBasket();
  await click(".age input");

  await click(".primary");

  expect(placeOrder).not.toHaveBeenCalled();
  expect(document.activeElement).toBe(input("#quantity-barolo"));
});

test("a mixed case is ordered as its bottles, at the quoted total", async () => {
  const savings = [{ name: trio.name, amount: 30_000 }];
  quoted({ subtotal: 500_000, saving: 30_000, savings, total: 470_000 });
  vi.mocked(placeOrder).mockResolvedValue({ ...order, status: "STOCK_OUT" });
  addCase(trio);
  await showBasket();
  await click(".age input");

  await click(".primary");

  expect(input(".total").textContent).toContain("470,000");
  expect(vi.mocked(placeOrder).mock.lastCall![0]).toMatchObject({
    lines: [
      { productId: "barolo", quantity: 5 },
      { productId: "chablis", quantity: 1 },
    ],
    cases: [{ caseId: "trio", quantity: 1 }],
  });
});

const coupon = (code: string) => ({ code, minimumSubtotal: 0, terms: {} });

test("the coupon with the lowest quoted total is ordered, once its quote has arrived", async () => {
  vi.mocked(isLoggedIn).mockReturnValue(true);
  responses.set("/api/coupons?size=100", { content: [coupon("SMALL"), coupon("LARGE")] });
  const promoCodes = [
    { code: "LARGE", discount: 30_000, total: 200_000, vat: 0 },
    { code: "SMALL", discount: 10_000, total: 220_000, vat: 0 },
  ];
  vi.mocked(placeOrder).mockResolvedValue({ ...order, status: "STOCK_OUT" });
  quoted({ total: 230_000 }, true);
  await showBasket();
  await click("[value=North]");
  await click(".age input");
  await click(".primary");
  expect(placeOrder).not.toHaveBeenCalled();

  quoted({ total: 230_000, promoCodes });
  await showBasket();
  await click(".primary");

  expect(input(".total").textContent).toContain("200,000");
  expect(vi.mocked(placeOrder).mock.lastCall![0].promoCode).toBe("LARGE");
});

const amountsIn = (selector: string) =>
  [...root.querySelectorAll(selector)].map((it) => it.textContent.match(/\d[\d,]+/)?.[0]);

test("the basket's lines add up to its subtotal", async () => {
  basketCases.set([{ mixedCase: trio, quantity: 2 }]);
  quoted({ total: 710_000, items: [{ id: "trio", amount: 540_000, afterSaving: 480_000 }] });

  await showBasket();

  expect(amountsIn(".line > :is(span, .case-price):last-child")).toEqual([
    "540,000",
    "180,000",
    "50,000",
  ]);
  expect(amountsIn(".case-price small:last-child")).toEqual(["480,000"]);
  expect(amountsIn(".sum dd")[0]).toBe("770,000");
});

test("an order shows a mixed case with its wines, and offers each removal once", async () => {
  const one = { quantity: 1, kept: 1, refunded: 0 };
  const wines = ["Barolo", "Chablis"].map((name) => ({
    ...one,
    productId: name.toLowerCase(),
    name,
    perCase: 1,
  }));
  const withCase = {
    ...order,
    placedAt: "2027-01-06T00:00:00Z",
    lines: [
      { productId: "barolo", name: "Barolo", unitPrice: 90_000, quantity: 3 },
      { productId: "chablis", name: "Chablis", unitPrice: 50_000, quantity: 1 },
    ],
    items: [
      { ...one, caseId: "duo", name: "Duo", unitPrice: 140_000, amount: 140_000, wines },
      {
        productId: "barolo",
        name: "Barolo",
        quantity: 2,
        kept: 2,
        refunded: 0,
        unitPrice: 90_000,
        amount: 180_000,
      },
    ],
  } as Order;

  await act(() =>
    render(<OrderSummary order={withCase} reload={async () => {}} wines={[]} refunds={[]} />, root),
  );

  const labelsIn = (selector: string) =>
    [...root.querySelectorAll(selector)]
      .filter((it) => !it.closest("dialog"))
      .map((it) => it.textContent);
  expect(labelsIn(".line .name")).toEqual(["Duo", "Barolo"]);
  expect(labelsIn(".ordered-case a")).toEqual(["1 × Barolo", "1 × Chablis"]);
  expect(amountsIn(".line > span:last-child")).toEqual(["140,000", "180,000"]);
  expect(labelsIn(".line button")).toEqual(["Remove case", "Remove item", "Remove bottles"]);
});

test("singles and mixed cases share their stock", async () => {
  basketCases.set([{ mixedCase: trio, quantity: 3 }]);
  await showBasket();
  await click(".age input");

  await click(".primary");

  expect(placeOrder).not.toHaveBeenCalled();
  expect(document.activeElement).toBe(input("#quantity-barolo"));
});

test("a basket with too many products keeps them, and can be ordered once enough are removed", async () => {
  for (let i = 0; i < 99; i++) addToBasket(wineOf(`wine-${i}`, 10_000), 1);

  await showBasket();

  expect(root.textContent).toContain("Remove 1 product to continue.");
  expect(input(".primary")).toBeNull();
  expect(basket.get()).toHaveLength(101);
  await act(() => removeFromBasket(barolo));
  expect(input(".primary")).not.toBeNull();
});

test("the basket names a limit and its scarce wines before the order is placed", async () => {
  const problem = {
    status: 409,
    code: "UNPAID_LIMIT_REACHED",
    limit: 24,
    unpaid: 0,
    scarceProductIds: ["barolo"],
  };
  const headers = { "Content-Type": "application/problem+json" };
  vi.stubGlobal("fetch", async (_: string, { body }: { body: string }) =>
    body.includes("barolo")
      ? new Response(JSON.stringify(problem), { status: 409, headers })
      : new Response(null, { status: 204 }),
  );
  onTestFinished(() => void vi.unstubAllGlobals());

  await showBasket();

  await vi.waitFor(() => expect(root.textContent).toContain("In short supply: barolo."));
  expect(root.textContent).toContain(
    "limited to 24 bottles until you have paid. Please order fewer, or ask",
  );
  expect(placeOrder).not.toHaveBeenCalled();
  await act(() => removeFromBasket(barolo));
  expect(root.textContent).not.toContain("short supply");
});

test("a basket that has sold out cannot be ordered", async () => {
  basket.set([{ wine: { ...barolo, available: 0 }, quantity: 1 }]);

  await showBasket();

  expect(input(".primary")).toBeNull();
});

test.each([
  [{ status: "NOTPAYED" }, 3, "Continue to payment"],
  [{ status: "STOCK_OUT" }, 3, "Order and pay"],
  [{ status: "TIMEOUT" }, 3, "Order and pay"],
  [{ status: "PREPARING" }, 1, "Order and pay"],
  [{ offlinePayment: { method: "TRANSFER" } }, 1, "Order and pay"],
])(
  "an order of two bottles with %o leaves %i of three in the basket",
  async (outcome, quantity, button) => {
    setBasketOrder(order);
    addToBasket(barolo, 1);
    responses.set("/api/orders/order", { ...order, ...outcome });

    await showBasket();

    expect(basket.get()).toEqual([
      { wine: chablis, quantity: 1 },
      { wine: barolo, quantity },
    ]);
    expect(input(".primary").textContent).toContain(button);
  },
);
