import { entered } from "../../common/apiPath";
import { Field } from "../../common/Field";
import { messages } from "../../messages";
import { amountOf, MoneyField } from "../MoneyField";
import { Choice, type Option } from "../settings/controls";
import { text } from "../text";

/** Converts the inputs of `ImportOptions` to the parameters of an import. */
export function optionsOf({ price, ...others }: Record<string, string>) {
  const filled = new URLSearchParams(Object.entries(others).filter(([, value]) => value.trim()));
  return {
    ...entered(filled, ["producer", "type", "country", "bottleMl", "initialStock", "priceFactor"]),
    price: price ? amountOf(price) : undefined,
  };
}

/** The values that the merchant sets for a whole list of wines. */
export function ImportOptions({ onChange }: { onChange: () => void }) {
  const words = text.wineImport;
  const { fields } = words;
  return (
    <fieldset class="stack import-options" onInput={onChange}>
      <legend>{words.forWholeFile}</legend>
      <p class="soft">{words.forWholeFileDetail}</p>
      <div class="wine-fields">
        <Field name="producer" label={fields.producer} hint={words.producerHint} maxLength={200} />
        <Choice
          name="type"
          label={fields.type}
          options={[
            ["", "–"],
            ...(Object.entries(messages.types) as Option[]).filter(([type]) => type !== "GOODS"),
          ]}
        />
        <Field name="country" label={fields.country} maxLength={100} />
        <Field
          name="bottleMl"
          type="number"
          min={20}
          max={30_000}
          label={text.bottleMl}
          placeholder="750"
        />
        <MoneyField name="price" label={fields.price} min={1} />
        <Field
          name="initialStock"
          type="number"
          min={0}
          label={fields.initialStock}
          placeholder="0"
        />
        <Field
          name="priceFactor"
          type="number"
          min={0.000001}
          step={0.000001}
          inputmode="decimal"
          label={words.priceFactor}
          hint={words.priceFactorHint}
        />
      </div>
    </fieldset>
  );
}
