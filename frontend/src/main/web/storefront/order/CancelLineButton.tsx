import { orderTexts } from "../../messages/later";
import type { OrderLine } from "../../common/api";
import { singlesOf } from "../../common/orderFacts";
import { orderedTitleOf } from "../../common/wineTexts";
import { cancel, isCancellable, outcomeOf, spareBottlesOf } from "./cancel";
import { ReduceLineButton } from "./ReduceLineButton";
import type { OrderProps } from "./OrderProps";

/** Cancels units of one line. The order keeps its minimum, and at least one bottle. */
export function CancelLineButton({ line, ...props }: OrderProps & { line: OrderLine }) {
  const { order } = props;
  const text = orderTexts.shrinking;
  const spare = spareBottlesOf(order);
  const { quantity, packSize = 1 } = line;
  const max = packSize ? Math.min(quantity, Math.floor(spare / packSize)) : quantity;
  if (max < 1) return null;
  return (
    <ReduceLineButton
      class="quiet"
      order={order}
      line={line}
      max={max}
      initial={max === line.quantity ? singlesOf(order, line) || max : 1}
      label={line.quantity === 1 ? text.cancelWine : text.cancelSome}
      title={text.title({ wine: orderedTitleOf(line) })}
      cancelLabel={text.keep}
      isPossible={(quote) => isCancellable(order, quote)}
      action={(units) => cancel(props, { lines: [units] })}
    >
      {(quote) => <p>{outcomeOf(order, quote)}</p>}
    </ReduceLineButton>
  );
}
