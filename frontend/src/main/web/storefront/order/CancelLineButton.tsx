import { orderTexts } from "../../messages/later";
import type { OrderLine } from "../../common/api";
import { money } from "../../common/format";
import { orderedTitleOf } from "../../common/wineTexts";
import { cancel, isPaid } from "./cancel";
import { bottlesOf } from "../../common/orderFacts";
import { ReduceLineButton } from "./ReduceLineButton";
import type { OrderProps } from "./OrderProps";

/** Cancels units of one line. The order keeps its minimum, and at least one bottle. */
export function CancelLineButton({ line, ...props }: OrderProps & { line: OrderLine }) {
  const { order } = props;
  const text = orderTexts.shrinking;
  const spare = bottlesOf(order) - (order.minimumBottles || 1);
  const { quantity, packSize = 1 } = line;
  const max = packSize ? Math.min(quantity, Math.floor(spare / packSize)) : quantity;
  if (max < 1) return null;
  return (
    <ReduceLineButton
      order={order}
      line={line}
      max={max}
      initial={max === line.quantity ? max : 1}
      label={line.quantity === 1 ? text.cancelWine : text.cancelSome}
      title={text.title({ wine: orderedTitleOf(line) })}
      cancelLabel={text.keep}
      isPossible={({ shortfall }) => shortfall === 0}
      action={(units) => cancel(props, { lines: [units] })}
    >
      {({ refund, total, shortfall }) => (
        <p>
          {shortfall > 0
            ? text.costsMore({ amount: money(shortfall) })
            : isPaid(order)
              ? text.paid({ refund: money(refund) })
              : text.unpaid({ total: money(total) })}
        </p>
      )}
    </ReduceLineButton>
  );
}
