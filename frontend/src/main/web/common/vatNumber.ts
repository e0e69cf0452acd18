/** What follows the two letters of a European VAT number. Greece writes EL. */
const FORMS: Record<string, string> = {
  AT: "U\\d{8}",
  "BE PL": "\\d{10}",
  BG: "\\d{9,10}",
  CH: "E-?\\d{9}[A-Z]*",
  CY: "\\d{8}[A-Z]",
  CZ: "\\d{8,10}",
  "DE EE EL PT": "\\d{9}",
  "DK FI HU LU MT SI": "\\d{8}",
  ES: "\\w\\d{7}\\w",
  FR: "\\w{2}\\d{9}",
  "GB XI": "\\d{9}|\\d{12}|(GD|HA)\\d{3}",
  "HR IT LV": "\\d{11}",
  IE: "\\d[\\w+*]\\d{5}[A-Z]{1,2}",
  LT: "\\d{9}|\\d{12}",
  NL: "\\d{9}B\\d{2}",
  RO: "\\d{2,10}",
  SE: "\\d{12}",
  SK: "\\d{10}",
};

const formOf = (prefix: string) =>
  Object.entries(FORMS).find(([prefixes]) => prefixes.split(" ").includes(prefix))?.[1];

/**
 * Whether a VAT number probably has a typing mistake. This is only ever a warning, because no list
 * knows all valid forms.
 *
 * @param country of the billing address. A company may also have a number of another country
 */
export function looksMistyped(input: string, country: string) {
  const number = input.replace(/[\s.]/g, "").toUpperCase();
  const form = formOf(number.slice(0, 2));
  return form
    ? !new RegExp(`^(${form})$`).test(number.slice(2))
    : number !== "" && !!formOf(country === "GR" ? "EL" : country);
}
