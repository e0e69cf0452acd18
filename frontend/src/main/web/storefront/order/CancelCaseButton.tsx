import { useState } from "preact/hooks";
import type { OrderItem } from "../../common/api";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { bottlesOf } from "../../common/orderFacts";
import { useQuote } from "../../common/useQuote";
import { orderedTitleOf } from "../../common/wineTexts";
import { orderTexts, savingTexts } from "../../messages/later";
import { cancel, isCancellable, outcomeOf, spareBottlesOf } from "./cancel";
import type { OrderProps } from "./OrderProps";
import { LostTerms } from "./ReduceLineButton";

/** Cancels all bottles of one mixed case. The order keeps at least one bottle. */
export function CancelCaseButton({ of: item, ...props }: OrderProps & { of: OrderItem }) {
  const { order } = props;
  const text = orderTexts.shrinking;
  const [isOpen, setOpen] = useState(false);
  const wines = item.wines!.map((it) => ({ ...it, quantity: it.perCase }));
  const lines = wines.map(({ productId, quantity }) => ({ productId, quantity }));
  const { quote, problem } = useQuote(order, isOpen ? { lines } : undefined);
  if (item.kept === 0 || bottlesOf({ lines: wines }) > spareBottlesOf(order)) return null;
  const isPossible = !!quote && isCancellable(order, quote);
  return (
    <ConfirmButton
      class="quiet"
      label={savingTexts.removeCase}
      title={text.title({ wine: `1 × ${orderedTitleOf(item)}` })}
      cancelLabel={text.keep}
      onToggle={setOpen}
      isBlocked={!isPossible}
      action={() => cancel(props, { lines })}
    >
      <div class="stack" role="status">
        {quote && <LostTerms order={order} quote={quote} isRefused={!isPossible} />}
        {quote && <p>{outcomeOf(order, quote)}</p>}
      </div>
      <Failure of={problem} />
    </ConfirmButton>
  );
}
