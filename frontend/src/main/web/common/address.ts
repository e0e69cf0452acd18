import type { Address } from "./api";
import { language } from "./language";
import { shop } from "./shop";

const COUNTRIES = new Intl.DisplayNames(language, { type: "region" });

export const countryName = (code: string) => COUNTRIES.of(code) ?? code;

/** The countries that write the postal code after the town. `PostalCodes` has this list for emails. */
const CODE_AFTER_TOWN = `
  AS AU BD BH BM BN BR CA CC CN CX EG FK FM GB GG GS GU HM HN HU ID IE IL IM
  IN IO IQ IR JE JO JP KE KH KR LB LK LS LV MH MM MN MP MT MV NF NG NP NZ PG
  PK PN PR PW SA SG SH SO SZ TC TH TW UM US VE VI VN ZA`;

export const recipientOf = ({ recipient, phone }: Address) =>
  phone ? `${recipient}, ${phone}` : recipient;

/** A billing address has no recipient and no phone. */
type Place = Partial<Address> & Omit<Address, "recipient" | "phone">;

/** Formats an address as one line. The country is named only if it is not the shop's own. */
export function placeIn({ line1, line2, town, postalCode, country }: Place) {
  const locality = CODE_AFTER_TOWN.includes(country) ? [town, postalCode] : [postalCode, town];
  return [line1, line2, locality.join(" ").trim(), country !== shop.country && countryName(country)]
    .filter(Boolean)
    .join(", ");
}
