import { expect, test } from "vitest";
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
