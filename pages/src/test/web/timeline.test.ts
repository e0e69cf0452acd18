import { expect, test } from "vitest";
import type { TimelineEntry } from "../../main/web/common/api";
import { withoutCorrectedShipments } from "../../main/web/storefront/order/Timeline";

function shown(...codes: TimelineEntry["code"][]) {
  const entries = codes.map((code) => ({ code }) as TimelineEntry);
  return withoutCorrectedShipments(entries).map(({ code }) => code);
}

test("only the last correction of a tracking number is shown", () => {
  expect(shown("PAYMENT_CAPTURED", "SHIPPED", "SHIPMENT_CORRECTED", "SHIPMENT_CORRECTED")).toEqual([
    "PAYMENT_CAPTURED",
    "SHIPMENT_CORRECTED",
  ]);
});

test("a shipment that was withdrawn disappears, and the next one is shown", () => {
  expect(shown("SHIPPED", "SHIPMENT_WITHDRAWN", "SHIPPED")).toEqual([
    "SHIPMENT_WITHDRAWN",
    "SHIPPED",
  ]);
});
