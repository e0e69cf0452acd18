import { expect, test } from "vitest";
import { hasCheckDigit, hasCode, winesWith } from "../../main/web/console/gtin";

const wine = { sku: "ALM-20", lwin: null, barcode: "4006381333931" };

test.each([
  "ALM-20",
  "alm-20",
  "4006381333931",
  "https://example.com/01/04006381333931/10/L42",
  "https://id.example.com/e-label/01/4006381333931?17=301231",
  "(01)04006381333931(10)L42",
  "(00)340063810000000014 (01) 04006381333931",
  "010400638133393110L42",
  "]C1010400638133393110L42",
  "]d2112603010104006381333931",
  "10L42\x1d0104006381333931",
])("the scan %j counts for its wine", (scan) => {
  expect(hasCode(wine, scan)).toBe(true);
});

test.each([
  "(01)14006381333938",
  "https://example.com/01/040063813339310",
  "(02)04006381333931(37)6",
  "10L420104006381333931",
])("the scan %j does not", (scan) => {
  expect(hasCode(wine, scan)).toBe(false);
});

test("of two SKUs that differ in their case, the exact one counts", () => {
  const other = { ...wine, sku: "alm-20" };

  expect(winesWith("alm-20", [wine, other])).toEqual([other]);
  expect(winesWith("alm-20", [wine])).toEqual([wine]);
});

test.each(["96385074", "036000291452", "4006381333931", "14006381333938"])(
  "%s has its check digit, and no other one fits",
  (digits) => {
    expect(hasCheckDigit(digits)).toBe(true);
    expect(hasCheckDigit(digits.slice(0, -1) + "0")).toBe(false);
  },
);

test.each(["04252614", "01234531", "01234543"])("%s has the check digit of a UPC-E", (digits) => {
  expect(hasCheckDigit(digits)).toBe(true);
  expect(hasCheckDigit(digits.slice(0, -1) + "9")).toBe(false);
});
