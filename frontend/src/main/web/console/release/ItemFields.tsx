import { useRef, useState } from "preact/hooks";
import { Field } from "../../common/Field";
import { money } from "../../common/format";
import { MoneyField } from "../MoneyField";
import { FoodNotice } from "../stock/FoodNotice";
import { useFreeUnits } from "../stock/useFreeUnits";
import { WineChoice } from "../stock/WineChoice";
import { text } from "../text";
import { newItem } from "./plan";
import { bound, boundItem, changeItem, type PlanForm } from "./planControls";
import { useWine } from "./useWine";

const ITEMS_MAX = 12;

/** The wines of a release, an allocation or a ballot. Further wines appear only on request. */
export function ItemFields({ form }: { form: PlanForm }) {
  const { items } = form.formValues;
  const addButton = useRef<HTMLButtonElement>(null);
  const words = text.offer;
  const isFull = items.length === ITEMS_MAX;
  const add = () => {
    if (!isFull) form.change({ items: [...items, newItem()] });
  };
  const remove = (index: number) => {
    form.change({ items: items.filter((_, at) => at !== index) });
    addButton.current!.focus();
  };
  return (
    <>
      {items.map(({ key }, index) => (
        <fieldset key={key} class="stack offer-item">
          {items.length > 1 && <legend>{words.wineNumber({ number: index + 1 })}</legend>}
          <Item form={form} index={index} />
          {index > 0 && (
            <div class="row">
              <button class="link" type="button" onClick={() => remove(index)}>
                {words.remove({ number: index + 1 })}
              </button>
            </div>
          )}
        </fieldset>
      ))}
      <div class="row">
        <button ref={addButton} class="button" type="button" aria-disabled={isFull} onClick={add}>
          {words.add}
        </button>
        {isFull && <span class="soft">{words.full({ most: ITEMS_MAX })}</span>}
      </div>
    </>
  );
}

function Item({ form, index }: { form: PlanForm; index: number }) {
  const { kind, items, held } = form.formValues;
  const item = items[index]!;
  const [firstChoice] = useState(item.productId);
  const wine = useWine(item.productId);
  const freeUnitsOf = useFreeUnits([wine]);
  const free = wine && freeUnitsOf(wine);
  const needed = Number(item.quantity) - (held.get(item.productId) ?? 0);
  const missing = free === undefined ? 0 : needed - free;
  return (
    <>
      <WineChoice
        chosen={firstChoice || undefined}
        suffix={index > 0 ? `-${index + 1}` : ""}
        taken={items.filter((it) => it !== item).map((it) => it.productId)}
        onChoose={(chosen) => changeItem(form, index, { productId: chosen?.id ?? "" })}
      />
      <FoodNotice of={wine} />
      <div class="side-by-side amounts">
        <Field
          {...boundItem(form, index, "quantity")}
          type="number"
          label={text.bottles}
          min={1}
          required
        />
        {kind !== "ALLOCATION" && (
          <Field
            {...boundItem(form, index, "perCustomer")}
            type="number"
            label={text.perCustomer}
            min={1}
            required
          />
        )}
        <MoneyField
          {...boundItem(form, index, "price")}
          label={text.price}
          hint={wine ? text.plan.listPrice({ price: money(wine.price) }) : text.priceHint}
          min={1}
        />
      </div>
      {missing > 0 && <p class="notice warning">{text.plan.missing({ units: missing })}</p>}
    </>
  );
}

/** An offer of one wine can be named after it, and one of several wines needs a name. */
export function NameAndMinimum({ form }: { form: PlanForm }) {
  const hasSeveral = form.formValues.items.length > 1;
  return (
    <div class="side-by-side">
      <Field
        {...bound(form, "name")}
        label={text.name}
        hint={hasSeveral ? text.offer.nameHint : text.plan.nameHint}
        maxLength={200}
        required={hasSeveral}
      />
      <Field
        {...bound(form, "minimumBottles")}
        type="number"
        label={text.offer.minimum}
        hint={text.offer.minimumHint}
        min={0}
      />
    </div>
  );
}
