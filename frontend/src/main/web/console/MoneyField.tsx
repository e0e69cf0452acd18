import type { ComponentProps } from "preact";
import { Field } from "../common/Field";
import { shop } from "../common/shop";

const MINOR_UNITS = 10 ** shop.currencyDigits;

/** Writes an amount of the API as a `MoneyField` shows it: 1250 cents are "12.50". */
export const amountInput = (minor: number | null | undefined) =>
  typeof minor === "number" ? (minor / MINOR_UNITS).toFixed(shop.currencyDigits) : "";

/** Converts what was typed into a `MoneyField` to the minor units that the API takes. */
export const amountOf = (input: string) => Math.round(Number(input) * MINOR_UNITS);

type Props = Pick<
  ComponentProps<typeof Field>,
  "name" | "label" | "hint" | "required" | "value" | "onInput"
> & {
  /** The amount that the field begins with. Like `min` and `max`, it is in minor units. */
  initial?: number | null | undefined;
  min?: number;
  max?: number | undefined;
};

/** A field that takes an amount of money as people write it, such as 12.50. */
export const MoneyField = ({ label, initial, min = 0, max, ...field }: Props) => (
  <Field
    type="number"
    inputmode="decimal"
    label={`${label} (${shop.currency})`}
    min={amountInput(min)}
    step={amountInput(1)}
    {...(max !== undefined && { max: amountInput(max) })}
    {...(field.value === undefined && { defaultValue: amountInput(initial) })}
    {...field}
  />
);
