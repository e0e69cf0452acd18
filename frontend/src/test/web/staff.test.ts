import { expect, test } from "vitest";
import { areasOf } from "../../main/web/console/staff";

test.each([
  ["CELLAR", true],
  ["SUPPORT", true],
  ["ADMIN", true],
  ["ACCOUNTING", false],
] as const)("%s is offered packing with its slips: %s", (role, isOffered) => {
  expect(areasOf(role).includes("packing")).toBe(isOffered);
});
