import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { delivery, invoiceTexts as text } from "../messages/later";
import { countryName, placeIn } from "./address";
import type { BillingAddress } from "./api";
import { Field } from "./Field";
import { language } from "./language";
import { shop } from "./shop";
import { isMalformed, lacksPrefix } from "./vatNumber";

/** ISO 3166-1. A bill may go to a country to which no wine is sent. */
const COUNTRIES = `
  AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR BS
  BT BV BW BY BZ CA CC CD CF CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE
  EG EH ER ES ET FI FJ FK FM FO FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW GY HK HM
  HN HR HT HU ID IE IL IM IN IO IQ IR IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW KY KZ LA LB LC
  LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK ML MM MN MO MP MQ MR MS MT MU MV MW MX MY MZ NA
  NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM PN PR PS PT PW PY QA RE RO RS RU RW
  SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TC TD TF TG TH TJ TK TL TM TN TO
  TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS YE YT ZA ZM ZW`;

/** Formats a billing address as one line. */
export const billingLine = ({ company, name, postalCode = "", ...rest }: BillingAddress) =>
  [company, name, placeIn({ postalCode, ...rest }), rest.businessNumber, rest.vatNumber]
    .filter(Boolean)
    .join(", ");

/** The fields of a billing address, under the names that the API takes. */
export function BillingFields({ start }: { start: Partial<BillingAddress> | undefined }) {
  const [country, setCountry] = useState(start?.country ?? shop.country);
  const [vatNumber, setVatNumber] = useState(start?.vatNumber ?? "");
  const [isTyping, setTyping] = useState(false);
  const fault = isMalformed(vatNumber, country) ? text.vatNumberInvalid : "";
  const advice = fault || (lacksPrefix(vatNumber, country) && text.vatNumberOdd);
  const vatField = useRef<HTMLDivElement>(null);
  // A checkout sends the address only after it has placed the order, so the form has to object.
  useLayoutEffect(
    () => vatField.current!.querySelector("input")!.setCustomValidity(fault),
    [fault],
  );
  const id = useId();
  const field = (name: keyof BillingAddress, autocomplete: string, maxLength: number) => ({
    name,
    autocomplete: autocomplete ? `billing ${autocomplete}` : "off",
    maxLength,
    defaultValue: start?.[name],
  });
  // The first line of a Korean address begins with its town.
  const hasTown = country !== "KR" || !!start?.town;
  return (
    <>
      <Field label={text.name} {...field("name", "name", 100)} required />
      <Field label={text.company} {...field("company", "organization", 100)} />
      <div class="field">
        <label for={id}>{delivery.country}</label>
        <select
          class="input"
          id={id}
          name="country"
          autocomplete="billing country"
          value={country}
          onChange={({ currentTarget }) => setCountry(currentTarget.value)}
        >
          {COUNTRIES.trim()
            .split(/\s+/)
            .map((code) => ({ code, name: countryName(code) }))
            .sort((a, b) => a.name.localeCompare(b.name, language))
            .map(({ code, name }) => (
              <option key={code} value={code}>
                {name}
              </option>
            ))}
        </select>
      </div>
      <Field
        label={hasTown ? delivery.street : delivery.line1}
        {...field("line1", "address-line1", 200)}
        required
      />
      <Field label={delivery.line2} {...field("line2", "address-line2", 200)} />
      <Field label={delivery.postalCode} {...field("postalCode", "postal-code", 20)} />
      {hasTown && (
        <Field label={delivery.town} {...field("town", "address-level2", 100)} required />
      )}
      <Field label={text.businessNumber} {...field("businessNumber", "", 30)} />
      <div ref={vatField}>
        <Field
          label={text.vatNumber}
          hint={text.vatNumberHint}
          {...field("vatNumber", "", 30)}
          spellcheck={false}
          onInput={({ currentTarget }) => setVatNumber(currentTarget.value)}
          onFocus={() => setTyping(!advice)}
          onBlur={() => setTyping(false)}
        />
      </div>
      <div role="status">{advice && !isTyping && <p class="notice warning">{advice}</p>}</div>
    </>
  );
}
