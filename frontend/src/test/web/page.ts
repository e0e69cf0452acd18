import { afterEach, beforeEach, vi } from "vitest";
import type { Api } from "../../main/web/common/api";

/**
 * Writes the shop into the document, as the gateway does. The sources read it while they are loaded,
 * so a test imports them after this call.
 */
export function openPage(shop: Partial<Api["ShopView"]> = {}, language = "en") {
  const inKorea = {
    country: "KR",
    currency: "KRW",
    currencyDigits: 0,
    zone: "Asia/Seoul",
    languages: [language],
  };
  document.documentElement.dataset["shop"] = JSON.stringify({ ...inKorea, ...shop });
  localStorage.setItem("language", language);
  vi.resetModules();
}

// The imports at the top of a test file are loaded before its first test.
openPage();

beforeEach(() => {
  localStorage.clear();
  // The reader is in the shop's zone, wherever the tests run.
  vi.stubEnv("TZ", "Asia/Seoul");
  openPage();
});

afterEach(() => void vi.useRealTimers());
