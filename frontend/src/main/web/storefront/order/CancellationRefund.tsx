import { useLayoutEffect } from "preact/hooks";
import type { Order } from "../../common/api";
import { Failure } from "../../common/Failure";
import { money } from "../../common/format";
import { useQuote } from "../../common/useQuote";
import { orderTexts } from "../../messages/later";
import { LostTerms } from "./ReduceLineButton";

/**
 * Shows what cancelling a whole paid order refunds. An order that was added to a box needs a quote,
 * because the rest of the box may lose its free delivery.
 *
 * @param onReady receives whether the refund is shown
 */
export function CancellationRefund({
  order,
  onReady,
}: {
  order: Order;
  onReady: (isReady: boolean) => void;
}) {
  const text = orderTexts.shrinking;
  const isAdded = order.boxId && order.boxId !== order.id;
  const lines = order.lines.map(({ productId, quantity }) => ({ productId, quantity }));
  const { quote, problem } = useQuote(order, isAdded ? { lines } : undefined);
  useLayoutEffect(() => {
    onReady(!isAdded || !!quote);
    return () => onReady(false);
  }, [isAdded, quote]);
  return (
    <div class="stack" role="status">
      {!isAdded && <p>{text.inFull}</p>}
      {quote && <LostTerms order={order} quote={quote} />}
      {quote && <p>{text.paid({ refund: money(quote.refund) })}</p>}
      <Failure of={problem} />
    </div>
  );
}
