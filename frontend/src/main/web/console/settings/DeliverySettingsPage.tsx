import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import { localized } from "../../common/language";
import { newId } from "../newId";
import { text } from "../text";
import { textOf } from "../textOf";
import bounds from "./bounds.json";
import { AllLanguages, Check, EditButton, listOf } from "./controls";
import { DeliveryFields, deliveryOf, proposed } from "./DeliveryFields";
import { FoldedFields } from "./FoldedFields";
import { SettingField, settingsIn } from "./SettingField";
import { SettingsBoard, SettingsForm } from "./SettingsForm";
import type { Settings } from "./values";

const words = text.settings;

/** The settings for delivery, with its zones and prices, and for pick-up in stores. */
export const DeliverySettingsPage = () => (
  <SettingsBoard title={text.areas.deliverySettings}>
    {(latest) => (
      <>
        <SettingsForm
          latest={latest}
          section="DELIVERY"
          partsOf={(fields) => deliveryOf(fields, latest.view.settings.delivery)}
        >
          {({ delivery }) => (
            <DeliveryFields
              delivery={proposed(delivery, latest.view)}
              all={latest.view.countries}
            />
          )}
        </SettingsForm>
        <SettingsForm latest={latest} section="PICKUP" partsOf={pickupOf}>
          {({ pickup }) => <PickupFields pickup={pickup} />}
        </SettingsForm>
      </>
    )}
  </SettingsBoard>
);

const pickupOf = (fields: Fields) => ({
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

const storeInWords = ({ name, address, closed }: Draft) =>
  name &&
  address &&
  `${localized(name)}, ${localized(address)}${closed ? ` (${words.storeFields.closed})` : ""}`;

function PickupFields({ pickup }: { pickup: Settings["pickup"] }) {
  const setting = settingsIn("PICKUP", pickup);
  const [stores, setStores] = useState<Draft[]>(pickup.stores);
  return (
    <>
      <SettingField {...setting("offered")} />
      <SettingField {...setting("collectWithin")} hint={words.collectHint} unit="days" />
      <input type="hidden" name="stores" value={stores.map(({ id }) => id).join()} />
      {stores.map((store, index) => (
        <FoldedFields
          key={store.id}
          title={words.store({ number: index + 1 })}
          saved={storeInWords(store)}
        >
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
            maxLength={bounds.StoreForm.licence.max}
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
        </FoldedFields>
      ))}
      <div class="row">
        <EditButton onClick={() => setStores([...stores, { id: newId() }])}>
          {words.addStore}
        </EditButton>
      </div>
    </>
  );
}
