import { useState } from "preact/hooks";
import type { Order } from "../../common/api";
import { Field } from "../../common/Field";
import { orderedTitleOf } from "../../common/wineTexts";

/** A number field for each line of an order, and the units that staff have chosen in them. */
export function useUnitFields(
  order: Order,
  labelOf: (values: { wine: string; all: number }) => string,
) {
  const [counts, setCounts] = useState<Record<string, number>>({});
  return {
    fields: order.lines.map((line) => (
      <Field
        key={line.productId}
        type="number"
        label={labelOf({ wine: orderedTitleOf(line), all: line.quantity })}
        min={0}
        max={line.quantity}
        value={counts[line.productId] ?? 0}
        onInput={({ currentTarget }) =>
          setCounts({ ...counts, [line.productId]: Number(currentTarget.value) })
        }
        required
      />
    )),
    lines: order.lines
      .map(({ productId }) => ({ productId, quantity: counts[productId] ?? 0 }))
      .filter(({ quantity }) => quantity > 0),
    isAll: order.lines.every(({ productId, quantity }) => counts[productId] === quantity),
    chooseAll: () =>
      setCounts(Object.fromEntries(order.lines.map((line) => [line.productId, line.quantity]))),
    clear: () => setCounts({}),
  };
}
