import type { Wine } from "../common/api";

/**
 * The forms of a GTIN in a GS1 Digital Link, in the text under a GS1-128, and in what a scanner sends
 * of such a code. product-service's `Barcode` reads the same ones for the till.
 */
const MARKED = [
  /\/01\/(\d{8}|\d{12,14})(?:[/?#]|$)/,
  /\(01\)(\d{14})/,
  /(?:^(?:\]\w\d)?|\p{Cc})(?:00\d{18}|1[1-7]\d{6}){0,4}01(\d{14})/u,
];

function barcodeIn(scan: string) {
  const code = scan.replace(/[\s-]/g, "");
  return MARKED.map((form) => form.exec(code)?.[1]).find(Boolean) ?? code;
}

/**
 * A scanner sends the same barcode with 12, 13 or 14 digits, which differ in their leading zeros.
 * Staff type a SKU in either case.
 */
export const hasCode = (
  { sku, lwin, barcode }: Pick<Wine, "sku" | "lwin" | "barcode">,
  scan: string,
) =>
  [sku?.toLowerCase(), lwin].includes(scan.toLowerCase()) ||
  barcode?.padStart(14, "0") === barcodeIn(scan).padStart(14, "0");

/** Two SKUs may differ only in their case, so the exact one goes first. */
export function winesWith<W extends Parameters<typeof hasCode>[0]>(scan: string, wines: W[]) {
  const exact = wines.filter(({ sku }) => sku === scan);
  return exact.length > 0 ? exact : wines.filter((wine) => hasCode(wine, scan));
}

/** From the right, the digits of a GTIN weigh 1 and 3 in turn, and their sum ends in 0. */
const addsUp = (digits: string) =>
  digits
    .split("")
    .reduce((sum, digit, at) => sum + Number(digit) * ((digits.length - at) % 2 ? 1 : 3), 0) %
    10 ===
  0;

/** A UPC-E has the check digit of its UPC-A, whose zeros these replacements restore, as in `Gtin`. */
const UPC_E: [RegExp, string][] = [
  [/^(0\d\d)(\d{3})([0-2])(\d)$/, "$1$030000$2$4"],
  [/^(0\d{3})(\d\d)3(\d)$/, "$0100000$2$3"],
  [/^(0\d{4})(\d)4(\d)$/, "$0100000$2$3"],
  [/^(0\d{5})([5-9]\d)$/, "$010000$2"],
];

export const hasCheckDigit = (digits: string) =>
  addsUp(digits) || UPC_E.some(([form, zeros]) => addsUp(digits.replace(form, zeros)));
