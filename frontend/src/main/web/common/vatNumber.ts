import formats from "../../../../../libs/settings/src/main/resources/vat-number-formats.json";

/** What follows each European prefix. Greece's prefix is EL. */
const FORMATS: Record<string, string> = formats;

const ANY_OTHER = ".{5,}";

const compact = (input: string) => input.replace(/[\s.-]/g, "").toUpperCase();

const formatOf = (prefix: string) => FORMATS[prefix === "GR" ? "EL" : prefix];

/**
 * Whether the API would reject a VAT number (`VatNumber.java`).
 *
 * @param country of the billing address, which applies if the number has no prefix
 */
export function isMalformed(input: string, country: string) {
  const [, prefix = country, rest = ""] = /^([A-Z]{2})?(.*)$/.exec(compact(input))!;
  return input.trim() !== "" && !new RegExp(`^(${formatOf(prefix) ?? ANY_OTHER})$`).test(rest);
}

/** Whether a number lacks a European prefix although its country has one. This is only a warning. */
export const lacksPrefix = (input: string, country: string) =>
  input.trim() !== "" && !FORMATS[compact(input).slice(0, 2)] && !!formatOf(country);
