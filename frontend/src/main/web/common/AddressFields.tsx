import type { ComponentChildren } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import { delivery as text } from "../messages/later";
import { countryName, placeIn } from "./address";
import { AddressSearch } from "./AddressSearch";
import type { Api, Fulfilment } from "./api";
import { apiPath } from "./apiPath";
import { CheckedField } from "./CheckedField";
import { Failure } from "./Failure";
import { Field } from "./Field";
import { language } from "./language";
import { call, get, isLoggedIn } from "./session";
import { shop } from "./shop";
import { useAction } from "./useAction";
import { useLoaded } from "./useLoaded";
import { remember, user } from "./user";

const PRESENT = "present";
const NEW = "new";
const IMPORTED = "imported";

/** The ids of removed addresses, which a checkout that was loaded earlier still lists. */
const removed = new Set<string>();

/** Returns the earlier addresses that a customer can choose, the newest first. */
const usableAddresses = (addresses: Api["RecentAddress"][] = [], countries: string[] = []) =>
  addresses.filter(({ id, address }) => !removed.has(id) && countries.includes(address.country));

/**
 * Returns the address to preselect: the customer's own newest one. Wine must not go to the recipient
 * of a gift again unless the customer chooses so.
 */
export const defaultAddress = (
  addresses: Api["RecentAddress"][] | undefined,
  countries: string[] | undefined,
) => usableAddresses(addresses, countries).find(({ own }) => own);

type Known = Pick<Fulfilment, "address" | "note">;

/** The part of an address that decides its zone. */
type Place = { country: string; postalCode: string };

type Props = {
  /** The order's current address and note. */
  present?: Known | undefined;
  /** The customer's earlier addresses, if the page has them already. */
  addresses?: Api["RecentAddress"][] | undefined;
  /** The shop's rules, if the page has them already. */
  rules?: Api["AddressRules"] | undefined;
  /** Staff are not offered their own earlier addresses. */
  isForStaff?: boolean;
  /** For staff: the customer whose imported address is offered. */
  customerId?: string | undefined;
  /** Whether the country cannot be changed. Only staff may change the country of a paid order. */
  isCountryFixed?: boolean;
  /** The name with which a new address starts. */
  recipient?: string | undefined;
  /** Whether `recipient` was entered on the same page, so that its field appears only on request. */
  isRecipientKnown?: boolean;
  /** Renders something below the fields once they name a place. */
  forPlace?: ((place: Place) => ComponentChildren) | undefined;
};

/**
 * The fields for an address and for the note to the courier. They start with the customer's own
 * last address.
 */
export function AddressFields(props: Props) {
  const {
    present,
    isForStaff,
    isCountryFixed,
    recipient,
    isRecipientKnown = false,
    forPlace,
  } = props;
  // A visitor who creates an account in the checkout has no earlier addresses to wait for.
  const [hasEarlier] = useState(!isForStaff && isLoggedIn());
  const loaded = useLoaded(hasEarlier && !props.addresses ? "/api/addresses" : undefined);
  const loadedRules = useLoaded(props.rules ? undefined : "/api/addresses/rules");
  const { customerId } = props;
  const customer = useLoaded(customerId && apiPath("/api/users/{id}", { id: customerId }));
  const owner = isForStaff ? customer.data : user.get();
  const addresses = props.addresses ?? loaded.data;
  const rules = props.rules ?? loadedRules.data;
  const [choice, choose] = useState<string>();
  const { problem, run } = useAction();
  const id = useId();
  // The fields wait for their defaults, because filling them in later would overwrite what was
  // typed. If a request is rejected, they start empty.
  if (
    !(rules ?? loadedRules.problem) ||
    (hasEarlier && !(addresses ?? loaded.problem)) ||
    (customerId && !(customer.data ?? customer.problem ?? customer.isUnavailable))
  ) {
    return <progress aria-label={text.loading} />;
  }

  // If the country is fixed, only that one is offered, because the API would reject any other.
  const homeCountry = present?.address?.country;
  const countries = isCountryFixed && homeCountry ? [homeCountry] : (rules?.countries ?? []);
  const imported = owner?.importedAddress
    ? [{ id: IMPORTED, address: { ...owner.importedAddress, recipient: owner.name }, own: true }]
    : [];
  const earlier = usableAddresses([...(addresses ?? []), ...imported], countries);
  const chosen = choice ?? (present ? PRESENT : (defaultAddress(earlier, countries)?.id ?? NEW));
  const used = earlier.find((it) => it.id === chosen);
  const removeAddress = async () => {
    if (chosen === IMPORTED) {
      await call("DELETE", "/api/users/me/imported-address");
      remember(await get("/api/users/me"));
    } else {
      await call("DELETE", apiPath("/api/addresses/{id}", { id: chosen }));
    }
    removed.add(chosen);
    choose(NEW);
  };
  return (
    <>
      {earlier.length > 0 && (
        <div class="field">
          <label for={id}>{text.earlier}</label>
          <select
            class="input"
            id={id}
            value={chosen}
            onChange={({ currentTarget }) => choose(currentTarget.value)}
          >
            {present && <option value={PRESENT}>{text.present}</option>}
            {earlier.map(({ id, address }) => (
              <option key={id} value={id}>{`${address.recipient}, ${placeIn(address)}`}</option>
            ))}
            <option value={NEW}>{text.another}</option>
          </select>
          {used && !isForStaff && (
            <p class="hint">
              <button class="link" type="button" onClick={() => void run(removeAddress)}>
                {text.forget}
              </button>
            </p>
          )}
          <Failure of={problem} />
        </div>
      )}
      <Fields
        key={JSON.stringify([chosen, chosen === PRESENT ? present : used])}
        known={(chosen === PRESENT ? present : used) ?? {}}
        rules={rules && { ...rules, countries }}
        recipient={recipient}
        isRecipientKnown={isRecipientKnown}
        forPlace={forPlace}
        onInput={() => choose(chosen)}
      />
    </>
  );
}

type FieldsProps = Pick<Props, "recipient" | "isRecipientKnown" | "forPlace"> & {
  known: Known;
  rules: Api["AddressRules"] | undefined;
  onInput: () => void;
};

function Fields({
  known: { address, note },
  rules,
  recipient,
  isRecipientKnown,
  onInput,
  forPlace,
}: FieldsProps) {
  const [isForBuyer, setForBuyer] = useState(
    isRecipientKnown && (!address?.recipient || address.recipient === recipient),
  );
  const [country, setCountry] = useState(
    address?.country ??
      (!rules || rules.countries.includes(shop.country) ? shop.country : rules.countries[0]!),
  );
  const [isAbroad, setAbroad] = useState(country !== shop.country);
  const [enteredCode, setEnteredCode] = useState(address?.postalCode ?? "");
  const hasCode = !rules?.withoutPostalCode.includes(country);
  const needsCode = hasCode && !rules?.optionalPostalCode.includes(country);
  const code = hasCode ? enteredCode.trim() : "";
  // The first line of a Korean address begins with its town.
  const hasTown = country !== "KR" || (address?.country === "KR" && !!address.town);
  const fields = useRef<HTMLDivElement>(null);
  const id = useId();
  const field = (name: string) =>
    fields.current!.querySelector<HTMLInputElement>(`[name=${name}]`)!;
  // The pressed button has just been removed, so the focus needs a new place.
  useEffect(() => {
    if (isAbroad && country === shop.country) field("country").focus();
  }, [isAbroad]);
  const askRecipient = () => {
    setForBuyer(false);
    setTimeout(() => field("recipient").select());
  };
  const take = ({ postalCode, line1 }: Api["FoundAddress"]) => {
    setEnteredCode(postalCode);
    if (hasTown) field("town").value = "";
    field("line1").value = line1;
    field("line2").value = "";
    field("line2").focus();
  };
  return (
    <div class="stack" ref={fields} onInput={onInput}>
      {isForBuyer ? (
        <p>
          <input type="hidden" name="recipient" value={recipient} />
          <button class="link" type="button" onClick={askRecipient}>
            {text.someoneElse}
          </button>
        </p>
      ) : (
        <Field
          label={text.recipient}
          name="recipient"
          autocomplete="name"
          maxLength={100}
          defaultValue={address?.recipient || recipient}
          required
        />
      )}
      <CheckedField
        path="address.phone"
        advice={text.wrongPhone}
        label={rules?.phoneRequired ? text.phone : text.optionalPhone}
        name="phone"
        type="tel"
        autocomplete="tel"
        maxLength={40}
        defaultValue={address?.phone}
        required={rules?.phoneRequired}
      />
      {isAbroad && rules ? (
        <div class="field">
          <label for={id}>{text.country}</label>
          <select
            class="input"
            id={id}
            name="country"
            autocomplete="country"
            value={country}
            onChange={({ currentTarget }) => setCountry(currentTarget.value)}
          >
            {[...new Set([...rules.countries, country])]
              .sort((a, b) => countryName(a).localeCompare(countryName(b), language))
              .map((code) => (
                <option key={code} value={code}>
                  {countryName(code)}
                </option>
              ))}
          </select>
        </div>
      ) : (
        <input type="hidden" name="country" value={country} />
      )}
      {rules?.searchIn === country && <AddressSearch onFound={take} />}
      {!hasCode ? (
        <input type="hidden" name="postalCode" value="" />
      ) : (
        <CheckedField
          key="postalCode"
          path="address.postalCode"
          advice={text.wrongPostalCode({ country: countryName(country) })}
          label={needsCode ? text.postalCode : text.optionalPostalCode}
          name="postalCode"
          autocomplete="postal-code"
          maxLength={20}
          value={enteredCode}
          onInput={({ currentTarget }) => setEnteredCode(currentTarget.value)}
          required={needsCode}
        />
      )}
      <Field
        key="line1"
        label={hasTown ? text.street : text.line1}
        name="line1"
        autocomplete="address-line1"
        maxLength={200}
        defaultValue={address?.line1}
        required
      />
      <Field
        key="line2"
        label={text.line2}
        name="line2"
        autocomplete="address-line2"
        maxLength={200}
        defaultValue={address?.line2}
      />
      {hasTown && (
        <Field
          key="town"
          label={text.town}
          name="town"
          autocomplete="address-level2"
          maxLength={100}
          defaultValue={address?.town}
          required={country !== "KR"}
        />
      )}
      {!isAbroad && rules && rules.countries.length > 1 && (
        <p>
          <button class="link" type="button" onClick={() => setAbroad(true)}>
            {text.abroad}
          </button>
        </p>
      )}
      <Field
        key="note"
        label={text.note}
        name="note"
        list={`${id}-notes`}
        maxLength={200}
        defaultValue={note}
      />
      <datalist id={`${id}-notes`}>
        {Object.values(text.notes).map((it) => (
          <option value={it} />
        ))}
      </datalist>
      {(code || !needsCode) && forPlace?.({ country, postalCode: code })}
    </div>
  );
}
