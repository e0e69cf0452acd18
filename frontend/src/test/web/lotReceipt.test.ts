import { expect, test } from "vitest";
import { storedReceipt } from "../../main/web/storefront/storedReceipt";
import { storeLotReceipt } from "../../main/web/storefront/release/InLottery";

const receiptOf = (claims: object) => `header.${btoa(JSON.stringify(claims))}.signature`;

test("only the lot of a later draw replaces the receipt that the browser keeps", () => {
  const first = receiptOf({ drawAt: "2026-03-01T12:00:00Z", units: 2 });
  const changed = receiptOf({ drawAt: "2026-03-01T12:00:00Z", units: 1 });
  const nextTier = receiptOf({ drawAt: "2026-03-01T13:00:00Z", units: 2 });

  storeLotReceipt("release", first);
  storeLotReceipt("release", changed);
  expect(storedReceipt("release")).toBe(first);

  storeLotReceipt("release", nextTier);
  storeLotReceipt("release", first);
  expect(storedReceipt("release")).toBe(nextTier);
});
