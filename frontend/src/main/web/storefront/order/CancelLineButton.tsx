import { orderTexts } from "../../messages/later";
import type { OrderLine, Quote } from "../../common/api";
import { money } from "../../common/format";
import { refundsNothing } from "../../common/useQuote";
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
  const isForNothing = (quote: Quote) => isPaid(order) && refundsNothing(quote);
  const outcomeOf = (quote: Quote) => {
    if (quote.shortfall > 0) return text.costsMore({ amount: money(quote.shortfall) });
    if (isForNothing(quote)) return text.costsTheSame;
    return isPaid(order)
      ? text.paid({ refund: money(quote.refund) })
      : text.unpaid({ total: money(quote.total) });
  };
  return (
    <ReduceLineButton
      order={order}
      line={line}
      max={max}
      initial={max === line.quantity ? max : 1}
      label={line.quantity === 1 ? text.cancelWine : text.cancelSome}
      title={text.title({ wine: orderedTitleOf(line) })}
      cancelLabel={text.keep}
      isPossible={(quote) => quote.shortfall === 0 && !isForNothing(quote)}
      action={(units) => cancel(props, { lines: [units] })}
    >
      {(quote) => <p>{outcomeOf(quote)}</p>}
    </ReduceLineButton>
  );
}
