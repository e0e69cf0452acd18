import { render, type VNode } from "preact";
import { expect, test } from "vitest";
import type { Wine } from "../../main/web/common/api";
import { openPage } from "./page";

function textOf(part: VNode) {
  const root = document.createElement("div");
  render(part, root);
  return root.textContent;
}

test.each([
  ["a bottle", true, 1099, 750, 1, "€14.65/l"],
  ["a magnum", true, 6000, 1500, 1, "€40.00/l"],
  ["a case", true, 9000, 750, 6, "€20.00/l"],
  ["a shop whose law demands none", false, 1099, 750, 1, ""],
])("the price per litre of %s", async (_, pricePerLitre, price, bottleMl, packSize, shown) => {
  openPage({ currency: "EUR", currencyDigits: 2, pricePerLitre });
  const { PerLitre } = await import("../../main/web/common/Price");

  expect(textOf(<PerLitre price={price} of={{ bottleMl, packSize }} />)).toBe(shown);
});

test.each([
  ["FR", "69002", "Lyon", "1 Way, 69002 Lyon"],
  ["GB", "N1 9GU", "London", "1 Way, London N1 9GU"],
  ["AE", "", "Dubai", "1 Way, Dubai"],
  ["KR", "04524", "", "1 Way, 04524"],
])("an address in %s", async (country, postalCode, town, shown) => {
  openPage({ country });
  const { placeIn } = await import("../../main/web/common/address");

  expect(
    placeIn({ recipient: "Kim", phone: "01", line1: "1 Way", postalCode, town, country }),
  ).toBe(shown);
});

test("a wine shows the food facts that were entered, also a zero", async () => {
  const { FoodFacts } = await import("../../main/web/storefront/wine/FoodFacts");
  const wine = {
    allergens: "Contains sulphites",
    energyKj: 318,
    energyKcal: 76,
    carbohydrate: null,
    sugars: 0,
    responsibleBusiness: "Cave Léon, Lyon",
  };

  expect(textOf(<FoodFacts of={wine as Wine} />)).toBe(
    [
      "Allergens",
      "Contains sulphites",
      "Nutrition per 100 ml",
      "Energy: 318 kJ / 76 kcal",
      "Sugars: 0 g",
      "Responsible business",
      "Cave Léon, Lyon",
    ].join(""),
  );
});

test.each([
  ["KR", "ko", "광고성 정보 이메일 수신에 동의합니다 (선택)"],
  ["KR", "en", "Email me with news and offers (advertising, optional)"],
  ["KR", "fr", "Recevoir les actualités et les offres par e-mail (publicité, facultatif)"],
  ["FR", "en", "Email me with news and offers"],
  ["FR", "fr", "Recevoir les actualités et les offres par e-mail"],
])("the marketing consent of a shop in %s, shown in %s", async (country, language, label) => {
  openPage({ country }, language);
  const { MarketingConsent } = await import("../../main/web/storefront/account/Marketing");
  const root = document.createElement("div");

  render(<MarketingConsent />, root);

  expect(root.querySelector("label")!.textContent).toBe(label);
});
