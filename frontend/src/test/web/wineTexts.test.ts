import { expect, test } from "vitest";
import { openPage } from "./page";

test.each([
  ["en", "Cuvée 2.0 2019, 6 × 1.5 L"],
  ["fr", "Cuvée 2.0 2019, 6 × 1,5 L"],
])("the size in a title is written as %s writes it", async (language, title) => {
  openPage({}, language);
  const { orderedTitleOf } = await import("../../main/web/common/wineTexts");

  expect(orderedTitleOf({ name: "Cuvée 2.0 2019, 6 × 1.5 L" })).toBe(title);
});
