import { expect, test } from "vitest";
import type { Sale } from "../../main/web/common/api";
import type { ItemValues, PlanValues } from "../../main/web/console/release/plan";
import { openPage } from "./page";

const release = {
  id: "noon",
  name: "Noon",
  productId: "almaviva",
  status: "SCHEDULED",
  remaining: 60,
  waiting: 0,
  hasWaitlist: true,
  now: "2099-12-01T00:00:00Z",
  quantity: 60,
  perCustomer: 1,
  price: 90_000,
  startsAt: "2099-12-04T05:00:30Z",
  endsAt: "2099-12-11T05:00:30Z",
  safeguards: { reviewed: true },
  tiers: [
    { groupId: "club", opensAt: "2099-12-04T05:00:30Z", quantity: 12, perCustomer: 3 },
    { grade: "VIP", opensAt: "2099-12-05T05:00:30Z" },
    { opensAt: "2099-12-06T05:00:30Z" },
  ],
} as Sale;

/** @param ofWines the changes of each wine */
async function changesAfter(
  edits: Partial<PlanValues>,
  ofWines: Partial<ItemValues> = {},
  sale = release,
) {
  openPage({ zone: "Asia/Seoul" });
  const { changesOf, planValuesOf } = await import("../../main/web/console/release/plan");
  const formValues = planValuesOf(sale);
  const items = formValues.items.map((it) => ({ ...it, ...ofWines }));
  return changesOf(sale, { ...formValues, items, ...edits });
}

test("only what was changed in a release is sent", async () => {
  expect(await changesAfter({}, { quantity: "48" })).toEqual({ quantity: 48 });
});

test("the first tier moves with the start, and the others stay as they are", async () => {
  const [first, ...others] = release.tiers!;
  const startsAt = "2099-12-04T06:00:00.000Z";

  expect(await changesAfter({ startsAt: "2099-12-04T15:00" })).toEqual({
    startsAt,
    tiers: [{ ...first, opensAt: startsAt }, ...others],
  });
});

test("what was emptied is removed", async () => {
  expect(await changesAfter({ forAllAt: "", reviewed: false }, { price: "" })).toEqual({
    price: null,
    tiers: null,
    safeguards: null,
  });
});

test("each wine keeps its limits when the tiers of an offer move", async () => {
  const [first, ...others] = release.tiers!;
  const second = { ...release, productId: "sena", tiers: [{ ...first!, quantity: 5 }, ...others] };
  const offer = { ...release, items: [release, second] } as Sale;

  const { items } = await changesAfter({ startsAt: "2099-12-04T15:00" }, {}, offer);

  expect(items?.map(({ tiers }) => tiers)).toEqual([
    [{ quantity: 12, perCustomer: 3 }, {}, {}],
    [{ quantity: 5, perCustomer: 3 }, {}, {}],
  ]);
  expect(await changesAfter({ minimumBottles: "6" }, {}, offer)).toEqual({ minimumBottles: 6 });
});
