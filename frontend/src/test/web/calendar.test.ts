import { expect, test } from "vitest";
import type { Sale } from "../../main/web/common/api";
import { openPage } from "./page";

test("the calendar entry of a release that lasts a week marks its start", async () => {
  openPage({ shopName: "Cellar" });
  const { calendarEntry } = await import("../../main/web/storefront/release/calendarEntry");
  const release = { startsAt: "2099-12-04T05:00:00Z", endsAt: "2099-12-11T05:00:00Z" } as Sale;

  const entry = decodeURIComponent(calendarEntry(release, undefined).href);

  expect(entry).toContain("DTSTART:20991204T050000Z\r\nDTEND:20991204T051500Z");
});
