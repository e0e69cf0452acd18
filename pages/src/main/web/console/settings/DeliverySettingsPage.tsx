import { useState } from "preact/hooks";
import { countryName } from "../../common/address";
import type { Api } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import { amountOf, MoneyField } from "../MoneyField";
import { text } from "../text";
import { textOf } from "../textOf";
import {
  AllLanguages,
  Check,
  Choice,
  countryOptions,
  DAY,
  DurationField,
  durationOf,
  EditButton,
} from "./controls";
import { SettingsBoard, SettingsForm } from "./SettingsForm";
import type { Settings } from "./values";

const words = text.settings;

/** The settings for delivery, with its cost and countries, and for pick-up in stores. */
export const DeliverySettingsPage = () => (
  <SettingsBoard title={text.areas.deliverySettings}>
    {(latest) => (
      <>
        <SettingsForm latest={latest} section="DELIVERY" span={5} valueOf={deliveryOf}>
          {({ delivery }) => <DeliveryFields delivery={delivery} all={latest.view.countries} />}
        </SettingsForm>
        <SettingsForm latest={latest} section="PICKUP" span={7} valueOf={pickupOf}>
          {({ pickup }) => <PickupFields pickup={pickup} />}
        </SettingsForm>
      </>
    )}
  </SettingsBoard>
);

/** Splits the comma-separated value of a hidden field into its items. */
const listOf = (field: string | undefined) => (field ? field.split(",") : []);

const deliveryOf = ({ offered, cost, freeFrom, countries }: Fields) => ({
  offered: offered !== undefined,
  cost: amountOf(cost!),
  freeFrom: freeFrom ? amountOf(freeFrom) : undefined,
  countries: listOf(countries),
});

function DeliveryFields({ delivery, all }: { delivery: Settings["delivery"]; all: string[] }) {
  const labels = words.fields.DELIVERY;
  const [countries, setCountries] = useState(delivery.countries);
  const others = countryOptions(all.filter((code) => !countries.includes(code)));
  const amount = (name: "cost" | "freeFrom") => ({
    name,
    label: labels[name],
    initial: delivery[name],
  });
  return (
    <>
      <Check name="offered" isChecked={delivery.offered}>
        {labels.offered}
      </Check>
      <MoneyField {...amount("cost")} hint={words.forNewOrders} required />
      <MoneyField {...amount("freeFrom")} hint={words.freeFromHint} />
      <input type="hidden" name="countries" value={countries.join()} />
      <Choice
        label={labels.countries}
        options={[["", words.addCountry], ...others]}
        value=""
        onChange={({ currentTarget: { value } }) => value && setCountries([...countries, value])}
      />
      <div class="row">
        {countries.length === 0 && <p class="soft">{words.toAllCountries}</p>}
        {countries.map((code) => (
          <EditButton
            key={code}
            onClick={() => setCountries(countries.filter((it) => it !== code))}
          >
            {countryName(code)}{" "}
            <span role="img" aria-label={words.remove}>
              ×
            </span>
          </EditButton>
        ))}
      </div>
    </>
  );
}

const pickupOf = (fields: Fields) => ({
  offered: "offered" in fields,
  collectWithin: durationOf(fields["collectWithin"], DAY),
  stores: listOf(fields["stores"]).map((id) => ({
    id,
    name: textOf(fields, `${id}.name`)!,
    address: textOf(fields, `${id}.address`)!,
    hours: textOf(fields, `${id}.hours`)!,
    licence: fields[`${id}.licence`]!,
    closed: `${id}.closed` in fields,
  })),
});

type Draft = Partial<Api["PickupStore"]> & { id: string };

/** `crypto.randomUUID` is missing on pages that are not served by HTTPS. */
const newId = () =>
  "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replaceAll("x", () =>
    Math.floor(Math.random() * 16).toString(16),
  );

function PickupFields({ pickup }: { pickup: Settings["pickup"] }) {
  const labels = words.fields.PICKUP;
  const [stores, setStores] = useState<Draft[]>(pickup.stores);
  return (
    <>
      <Check name="offered" isChecked={pickup.offered}>
        {labels.offered}
      </Check>
      <DurationField
        name="collectWithin"
        label={`${labels.collectWithin} (${words.days})`}
        hint={words.collectHint}
        value={pickup.collectWithin}
        unit={DAY}
        range={[DAY, 90 * DAY]}
      />
      <input type="hidden" name="stores" value={stores.map(({ id }) => id).join()} />
      {stores.map((store, index) => (
        <fieldset key={store.id} class="stack store">
          <legend>{words.store({ number: index + 1 })}</legend>
          {(["name", "address", "hours"] as const).map((it) => (
            <AllLanguages
              name={`${store.id}.${it}`}
              label={words.storeFields[it]}
              value={store[it]}
              isRequired
            />
          ))}
          <Field
            name={`${store.id}.licence`}
            label={words.storeFields.licence}
            maxLength={60}
            defaultValue={store.licence}
          />
          <div class="row">
            <Check name={`${store.id}.closed`} isChecked={store.closed ?? false}>
              {words.storeFields.closed}
            </Check>
            <EditButton onClick={() => setStores(stores.filter((it) => it !== store))}>
              {words.removeStore}
            </EditButton>
          </div>
        </fieldset>
      ))}
      <div class="row">
        <EditButton onClick={() => setStores([...stores, { id: newId() }])}>
          {words.addStore}
        </EditButton>
      </div>
    </>
  );
}
