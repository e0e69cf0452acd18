import { useEffect, useRef, useState } from "preact/hooks";
import type { Campaign } from "../common/api";
import type { Fields } from "../common/Field";
import { money } from "../common/format";
import { amountOf, MoneyField } from "./MoneyField";
import { Amount } from "./stock/WineFields";
import { text } from "./text";

export const discountOf = ({ discount }: Pick<Campaign, "discount">) =>
  discount.type === "AMOUNT" ? money(discount.value) : `${discount.value} %`;

/** Reads the values of [DiscountFields]. */
export const discountIn = ({ type, value }: Fields): Campaign["discount"] =>
  type === "AMOUNT" ? { type, value: amountOf(value!) } : { type: "PERCENT", value: Number(value) };

/** The kind of discount, and its size in money or in percent. */
export function DiscountFields() {
  const [isPercent, setPercent] = useState(false);
  const kinds = useRef<HTMLFieldSetElement>(null);
  // Resetting the form selects the first kind of discount again, but fires no `change` event.
  useEffect(() => kinds.current!.form!.addEventListener("reset", () => setPercent(false)), []);
  return (
    <>
      <fieldset class="row" ref={kinds}>
        <legend>{text.discount}</legend>
        <label class="chip">
          <input
            type="radio"
            name="type"
            value="AMOUNT"
            defaultChecked
            onChange={() => setPercent(false)}
          />
          <span>{text.amountOff}</span>
        </label>
        <label class="chip">
          <input type="radio" name="type" value="PERCENT" onChange={() => setPercent(true)} />
          <span>{text.percentOff}</span>
        </label>
      </fieldset>
      {isPercent ? (
        <Amount name="value" label={`${text.value} (%)`} isRequired />
      ) : (
        <MoneyField name="value" label={text.value} required />
      )}
    </>
  );
}
