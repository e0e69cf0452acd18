import type { Address } from "./api";
import { language } from "./language";
import { shop } from "./shop";

const COUNTRIES = new Intl.DisplayNames(language, { type: "region" });

export const countryName = (code: string) => COUNTRIES.of(code) ?? code;

/** Formats an address as one line. The country is named only if it is not the shop's own. */
export const placeIn = ({ line1, line2, town, postalCode, country }: Address) =>
  [line1, line2, town, postalCode, country !== shop.country && countryName(country)]
    .filter(Boolean)
    .join(", ");
