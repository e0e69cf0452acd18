import { expect, test } from "vitest";
import { apiPath, atPage, atVersion, entered } from "../../main/web/common/apiPath";

test("paths are spelled as the gateway's preloads and watches spell them", () => {
  expect(apiPath("/api/sales/{id}", { id: "0198-af" })).toBe("/api/sales/0198-af");
  expect(apiPath("/api/coupon-campaigns", { size: 100 })).toBe("/api/coupon-campaigns?size=100");
});

test("values are encoded, and only undefined ones are left out", () => {
  expect(apiPath("/api/coupons/{code}", { code: "A/B" })).toBe("/api/coupons/A%2FB");
  expect(
    apiPath("/api/products", { q: "Moët & C", type: undefined, forSale: false, page: 0 }),
  ).toBe("/api/products?q=Mo%C3%ABt+%26+C&forSale=false&page=0");
});

test("only the named and filled parameters of an address reach the API", () => {
  const query = new URLSearchParams("q=&type=RED&ref=email");

  expect(apiPath("/api/products", entered(query, ["q", "type"]))).toBe("/api/products?type=RED");
});

test("the page of a list becomes a part of the query", () => {
  expect(atPage("/api/sales", 2)).toBe("/api/sales?page=2");
  expect(atPage(atVersion(apiPath("/api/sales", { size: 5 }), "v"), 2)).toBe(
    "/api/sales?size=5&page=2#v",
  );
});
