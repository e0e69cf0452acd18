import { beforeEach, expect, test, vi } from "vitest";

const draft = { giftMessage: "Happy birthday" };
const HALF_AN_HOUR = 30 * 60_000;

function openTab(millisLater = 0) {
  sessionStorage.clear();
  vi.clearAllTimers();
  vi.advanceTimersByTime(millisLater);
  vi.resetModules();
  return import("../../main/web/common/storedDraft");
}

beforeEach(async () => {
  vi.useFakeTimers();
  (await openTab()).offerDraft("Kim@example.com", draft);
});

test.each([
  ["kim@example.com", draft],
  ["lee@example.com", {}],
])("the login of %s in a new tab gets the draft %j, and ends the offer", async (email, got) => {
  const tab = await openTab();

  tab.acceptOffer(email);

  expect(tab.draftOf("account")).toEqual(got);
  expect(localStorage.getItem("offered-draft")).toBeNull();
});

test("only the tab that has made the offer updates it", async () => {
  (await import("../../main/web/common/storedDraft")).updateOffer({ giftMessage: "Cheers" });
  const tab = await openTab();
  tab.updateOffer({ giftMessage: "Another order" });

  tab.acceptOffer("kim@example.com");

  expect(tab.draftOf("account")).toEqual({ giftMessage: "Cheers" });
});

test("an open tab deletes the offer after half an hour", () => {
  vi.advanceTimersByTime(HALF_AN_HOUR - 1);
  expect(localStorage.getItem("offered-draft")).toContain("Happy birthday");

  vi.advanceTimersByTime(1);

  expect(localStorage.getItem("offered-draft")).toBeNull();
});

test("the next visit deletes an offer that has outlived its tab", async () => {
  await openTab(HALF_AN_HOUR);

  expect(localStorage.getItem("offered-draft")).toBeNull();
});
