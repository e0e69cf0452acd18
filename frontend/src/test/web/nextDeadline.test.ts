import { expect, test } from "vitest";
import type { Sale } from "../../main/web/common/api";
import { openPage } from "./page";

const on = (day: number) => `2099-12-${day}T05:00:00Z`;
const release = { id: "release", status: "OPEN", startsAt: on(10), endsAt: on(20) } as Sale;
const ballot = (stage: string, status = "OPEN") =>
  ({
    ...release,
    id: "ballot",
    status,
    endsAt: on(28),
    ballot: { stage, entriesUntil: on(17), drawAt: on(19) },
  }) as Sale;

async function load() {
  openPage();
  return import("../../main/web/common/nextDeadline");
}

test.each([
  [{ ...release, status: "SCHEDULED" } as Sale, "opening", 10],
  [release, "end", 20],
  [ballot("PLANNED", "SCHEDULED"), "opening", 10],
  [ballot("ENTERING"), "entries", 17],
  [ballot("REVIEW"), "draw", 19],
  [ballot("LISTED"), "draw", 19],
  [ballot("DRAWN"), "end", 28],
])("the next deadline follows the stage of a sale (%#)", async (sale, of, day) => {
  const { nextDeadline } = await load();

  expect(nextDeadline(sale)).toEqual({ of, at: on(day) });
});

test("a customer whose tier opens later is told of that opening", async () => {
  const { nextDeadline } = await load();

  expect(nextDeadline(release, on(12))).toEqual({ of: "opening", at: on(12) });
});

test("the nearest deadline comes first, and a sale that has ended is left out", async () => {
  const { byDeadline } = await load();
  const ended = { ...release, id: "ended", status: "CLOSED" } as Sale;

  const sorted = byDeadline([release, ended, ballot("ENTERING")]);

  expect(sorted.map(({ sale }) => sale.id)).toEqual(["ballot", "release"]);
});
