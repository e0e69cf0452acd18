import { useState } from "preact/hooks";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { localized } from "../../common/language";
import { bottlesOf } from "../../common/orderFacts";
import type { CaseItem } from "../../common/orderItems";
import { useQuote } from "../../common/useQuote";
import { orderTexts, savingTexts } from "../../messages/later";
import { cancel, isCancellable, outcomeOf, spareBottlesOf } from "./cancel";
import type { OrderProps } from "./OrderProps";
import { LostTerms } from "./ReduceLineButton";

/** Cancels all bottles of one mixed case. The order keeps at least one bottle. */
export function CancelCaseButton({ of: item, ...props }: OrderProps & { of: CaseItem }) {
  const { order } = props;
  const text = orderTexts.shrinking;
  const [isOpen, setOpen] = useState(false);
  const { quote, problem } = useQuote(order, isOpen ? { lines: item.parts } : undefined);
  if (bottlesOf({ lines: item.wines }) / item.quantity > spareBottlesOf(order)) return null;
  const isPossible = !!quote && isCancellable(order, quote);
  return (
    <ConfirmButton
      class="quiet"
      label={savingTexts.removeCase}
      title={text.title({ wine: `1 × ${localized(item.name)}` })}
      cancelLabel={text.keep}
      onToggle={setOpen}
      isBlocked={!isPossible}
      action={() => cancel(props, { lines: item.parts })}
    >
      <div class="stack" role="status">
        {quote && <LostTerms order={order} quote={quote} isRefused={!isPossible} />}
        {quote && <p>{outcomeOf(order, quote)}</p>}
      </div>
      <Failure of={problem} />
    </ConfirmButton>
  );
}
