import { expect, test } from "vitest";
import type { Wine } from "../../main/web/common/api";
import { choiceOf } from "../../main/web/storefront/offer/choice";

const bottle = { wine: { id: "bottle", packSize: 1 } as Wine, price: 100, limit: 3 };
const box = { wine: { id: "box", packSize: 6 } as Wine, price: 500, limit: 1 };

test("a case counts with all its bottles", () => {
  expect(choiceOf([bottle, box], { bottle: 1, box: 1 }, 8)).toMatchObject({
    bottles: 7,
    shortfall: 1,
  });
});

test("a remembered choice is cut to the wines and limits that the offer has now", () => {
  const { items } = choiceOf([bottle, { ...box, limit: 0 }], { bottle: 5, box: 1, removed: 2 });

  expect(items).toEqual([{ productId: "bottle", quantity: 3 }]);
});

test("a sold-out wine lowers the minimum, and does not count towards it", () => {
  const choice = choiceOf([bottle, { ...box, left: 0 }], { bottle: 1, box: 1 }, 6);

  expect(choice).toMatchObject({ minimum: 3, shortfall: 2 });
});

test("unpaid bottles neither lower the minimum nor count towards it", () => {
  const choice = choiceOf([bottle, { ...box, left: 0, unpaid: 1 }], { bottle: 3, box: 1 }, 6);

  expect(choice).toMatchObject({ minimum: 6, shortfall: 3, awaitsOthers: true });
});

test("a customer who can reach the minimum does not wait for unpaid orders", () => {
  expect(choiceOf([{ ...bottle, left: 1, unpaid: 2 }, box], {}, 6).awaitsOthers).toBe(false);
});
