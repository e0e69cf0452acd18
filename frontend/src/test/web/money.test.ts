import { expect, test } from "vitest";
import type { Coupon, Discount, PriceQuote, Wine } from "../../main/web/common/api";
import { discountOf, pricesOf, type Promo } from "../../main/web/storefront/coupons";
import { openPage } from "./page";

test.each([
  ["KRW", 0, "en", "123,450 won"],
  ["KRW", 0, "ko", "123,450원"],
  ["EUR", 2, "en", "€1,234.50"],
  ["EUR", 2, "fr", "1\u202f234,50\u00a0€"],
  ["HUF", 2, "en", "HUF\u00a01,234.50"],
])(
  "%s with %i decimals is written in %s as %s",
  async (currency, currencyDigits, language, shown) => {
    openPage({ currency, currencyDigits }, language);
    const { money } = await import("../../main/web/common/format");

    expect(money(123_450)).toBe(shown);
  },
);

test.each([
  ["19.99", 2, 1999],
  ["1.10", 2, 110],
  ["0.00", 2, 0],
  ["1.005", 3, 1005],
  ["45000", 0, 45_000],
])(
  "the typed amount %s loses nothing on its way to the API and back",
  async (typed, currencyDigits, minor) => {
    openPage({ currencyDigits });
    const { amountOf, amountInput } = await import("../../main/web/console/MoneyField");

    expect(amountOf(typed)).toBe(minor);
    expect(amountInput(minor)).toBe(typed);
  },
);

test.each<[string, Discount, number]>([
  ["an amount is taken off", { type: "AMOUNT", value: 500 }, 500],
  ["an amount ends at the subtotal", { type: "AMOUNT", value: 5000 }, 1999],
  ["a percentage is rounded down", { type: "PERCENT", value: 10 }, 199],
  ["a percentage ends at its maximum", { type: "PERCENT", value: 10, max: 150 }, 150],
])("with a coupon, %s", (_, discount, expected) => {
  const prices = pricesOf([{ wine: { price: 1999 } as Wine, quantity: 1 }]);

  expect(discountOf({ discount } as Coupon, prices)).toBe(expected);
});

test.each<[Partial<Promo>, number]>([
  [{}, 280],
  [{ wines: { types: ["RED"], productIds: [] } }, 180],
  [{ wines: { types: [], productIds: ["white"] } }, 100],
  [{ fullPriceOnly: true }, 100],
  [{ wines: { types: ["RED"], productIds: [] }, fullPriceOnly: true }, 0],
])("a code with %j takes %i off the quoted lines", (limits, expected) => {
  const lines = [
    { wine: { id: "red", type: "RED", price: 1000 } as Wine, quantity: 2 },
    { wine: { id: "white", type: "WHITE", price: 1000 } as Wine, quantity: 1 },
  ];
  const quote = { lines: [{ productId: "red", amount: 1800, fullPrice: false }] } as PriceQuote;
  const code = { discount: { type: "PERCENT", value: 10 }, ...limits } as Promo;

  expect(discountOf(code, pricesOf(lines, quote))).toBe(expected);
});
