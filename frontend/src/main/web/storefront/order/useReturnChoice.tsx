import { useState } from "preact/hooks";
import type { ReturnItem } from "../../common/api";
import { Field } from "../../common/Field";
import { itemTitleOf } from "../../common/returns";
import { orderedTitleOf } from "../../common/wineTexts";
import { orderTexts } from "../../messages/later";

/** A number that the customer can enter, and the units of each wine that one of it stands for. */
type Choice = {
  key: string;
  title: string;
  max: number;
  initial: number;
  units: { productId: string; quantity: number }[];
};

const keyOf = ({ caseId, productId, caseName }: ReturnItem) =>
  JSON.stringify([caseId, productId, caseName]);

/** An opened case has a choice for each of its wines, and any other item has one choice. */
function choicesOf(item: ReturnItem, isOpened: boolean, startsWithAll: boolean): Choice[] {
  if (item.wines && isOpened)
    return item.wines.map((wine) => ({
      key: keyOf(item) + wine.productId,
      title: orderedTitleOf(wine),
      max: wine.quantity,
      initial: 0,
      units: [{ productId: wine.productId, quantity: 1 }],
    }));
  const units = item.wines?.map(({ productId, quantity }) => ({
    productId,
    quantity: quantity / item.quantity,
  }));
  return [
    {
      key: keyOf(item),
      title: itemTitleOf(item),
      max: item.quantity,
      initial: startsWithAll ? item.quantity : 0,
      units: units ?? [{ productId: item.productId!, quantity: 1 }],
    },
  ];
}

/** A number field for each item, and the chosen units. There are none while a number is invalid. */
export function useReturnChoice(items: ReturnItem[], startsWithAll: boolean) {
  const text = orderTexts.withdrawal;
  const [inputs, setInputs] = useState<Record<string, string>>({});
  const [opened, setOpened] = useState<Record<string, boolean>>({});
  const choicesIn = (item: ReturnItem) => choicesOf(item, !!opened[keyOf(item)], startsWithAll);
  const inputOf = ({ key, initial }: Choice) => inputs[key] ?? String(initial);

  const chosen = items.flatMap(choicesIn).map((it) => ({ ...it, count: Number(inputOf(it)) }));
  const isValid = chosen.every(
    ({ count, max }) => Number.isInteger(count) && count >= 0 && count <= max,
  );
  const sums = new Map<string, number>();
  for (const { count, units } of chosen.filter((it) => isValid && it.count > 0))
    for (const { productId, quantity } of units)
      sums.set(productId, (sums.get(productId) ?? 0) + count * quantity);

  return {
    lines: [...sums].map(([productId, quantity]) => ({ productId, quantity })),
    reset: () => {
      setInputs({});
      setOpened({});
    },
    fields: items.map((item) => (
      <div class="stack" key={keyOf(item)}>
        {opened[keyOf(item)] && <p class="name">{itemTitleOf(item)}</p>}
        {choicesIn(item).map((choice) => (
          <Field
            key={choice.key}
            type="number"
            label={text.quantityOf({ item: choice.title, max: choice.max })}
            min={0}
            max={choice.max}
            value={inputOf(choice)}
            onInput={({ currentTarget }) =>
              setInputs({ ...inputs, [choice.key]: currentTarget.value })
            }
          />
        ))}
        {item.wines && (
          <label class="check" key="opened">
            <input
              type="checkbox"
              checked={!!opened[keyOf(item)]}
              onChange={({ currentTarget }) =>
                setOpened({ ...opened, [keyOf(item)]: currentTarget.checked })
              }
            />
            <span>{text.onlySomeOfCase}</span>
          </label>
        )}
      </div>
    )),
  };
}
