import { orderTexts } from "../../messages/later";
import type { OrderLine } from "../../common/api";
import { money } from "../../common/format";
import { orderedTitleOf } from "../../common/wineTexts";
import { cancel, isPaid } from "./CancelButton";
import { unitsOf } from "./facts";
import { GiveUpButton } from "./GiveUpButton";
import type { OrderProps } from "./OrderProps";

/** Cancels units of one line. At least one unit of the order stays. */
export function CancelLineButton({ line, ...props }: OrderProps & { line: OrderLine }) {
  const { order } = props;
  const text = orderTexts.shrinking;
  const max = Math.min(line.quantity, unitsOf(order) - 1);
  return (
    <GiveUpButton
      order={order}
      line={line}
      max={max}
      initial={max === line.quantity ? max : 1}
      label={line.quantity === 1 ? text.cancelWine : text.cancelSome}
      title={text.title({ wine: orderedTitleOf(line) })}
      keep={text.keep}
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
    </GiveUpButton>
  );
}
