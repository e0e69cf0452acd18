import { expect, test } from "vitest";
import { keptReceipt } from "../../main/web/storefront/keptReceipt";
import { keepLotReceipt } from "../../main/web/storefront/release/InLottery";

const receiptOf = (claims) => `header.${btoa(JSON.stringify(claims))}.signature`;

test("only the lot of a later draw replaces the receipt that the browser keeps", () => {
  const first = receiptOf({ drawAt: "2026-03-01T12:00:00Z", units: 2 });
  const changed = receiptOf({ drawAt: "2026-03-01T12:00:00Z", units: 1 });
  const nextTier = receiptOf({ drawAt: "2026-03-01T13:00:00Z", units: 2 });

  keepLotReceipt("release", first);
  keepLotReceipt("release", changed);
  expect(keptReceipt("release")).toBe(first);

  keepLotReceipt("release", nextTier);
  keepLotReceipt("release", first);
  expect(keptReceipt("release")).toBe(nextTier);
});
