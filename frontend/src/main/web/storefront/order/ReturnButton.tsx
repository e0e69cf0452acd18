import { useState } from "preact/hooks";
import type { Order, Quote, ReturnItem, WithdrawalReason } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { now } from "../../common/clock";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { longDay, money } from "../../common/format";
import { ReturnItems } from "../../common/returns";
import { call } from "../../common/session";
import { refundsNothing, useQuote } from "../../common/useQuote";
import { WithdrawalReasonField } from "../../common/WithdrawalReasonField";
import { orderTexts } from "../../messages/later";
import { LostTerms } from "./ReduceLineButton";
import { useReturnChoice } from "./useReturnChoice";

type Props = {
  order: Order;
  /** The items that can be returned. */
  items: ReturnItem[];
  /** The end of the withdrawal period. There is none until the delivery has been recorded. */
  until: string | undefined;
  isInShop: boolean;
  /** Whether all items are returned, so that there is nothing to choose. */
  takesAll?: boolean;
  onDone: () => Promise<unknown>;
};

/** Requests one return of any items. Its dialog first says what will be refunded, and why. */
export function ReturnButton({ order, items, until, isInShop, takesAll, onDone }: Props) {
  const text = orderTexts.withdrawal;
  const [reason, setReason] = useState<WithdrawalReason>("CHANGED_MIND");
  const [isOpen, setOpen] = useState(false);
  const { fields, lines, reset } = useReturnChoice(items, takesAll || items.length === 1);
  const { quote, problem } = useQuote(
    order,
    isOpen && lines.length > 0 ? { lines, withdrawalReason: reason } : undefined,
  );
  const some = isInShop ? text.inShop.button : text.button;
  const all = isInShop ? text.all.inShop : text.all.button;
  const label = takesAll ? all : some;
  return (
    <ConfirmButton
      label={label}
      confirm={isInShop ? text.inShop.confirm : text.all.confirm}
      title={label}
      cancelLabel={text.all.keep}
      onToggle={(opens) => {
        setOpen(opens);
        reset();
      }}
      isBlocked={!quote}
      action={async () => {
        const body = { lines, reason };
        await call("POST", apiPath("/api/orders/{id}/returns", { id: order.id }), { body });
        await onDone();
      }}
    >
      {isOpen && (takesAll ? <ReturnItems of={items} /> : fields)}
      {/* Wine that is still in the shop can have no known fault. */}
      {isOpen && !isInShop && (
        <WithdrawalReasonField
          label={text.why}
          names={text.reasons}
          value={reason}
          onChange={setReason}
        />
      )}
      <div class="stack" role="status">
        {isOpen && lines.length === 0 && <p>{text.choose}</p>}
        {quote && <LostTerms order={order} quote={quote} />}
        {quote && <Outcome until={until} isInShop={isInShop} reason={reason} quote={quote} />}
      </div>
      <Failure of={problem} />
    </ConfirmButton>
  );
}

type OutcomeProps = Pick<Props, "until" | "isInShop"> & { reason: WithdrawalReason; quote: Quote };

/** Says what to do with the wine, and what will be refunded. */
function Outcome({ until, isInShop, reason, quote }: OutcomeProps) {
  const text = orderTexts.withdrawal;
  const lastDay = until && longDay(Date.parse(until) - 1);
  // A late request may be declined, so it is promised no refund.
  if (lastDay && now() >= Date.parse(until)) return <p>{text.late({ day: lastDay })}</p>;
  const afterReturn = reason === "CHANGED_MIND" ? text.detail : text.merchantFault;
  const explain = isInShop ? text.inShop.detail : afterReturn;
  const { noRefund } = isInShop ? text.inShop : text;
  return (
    <>
      <p>{refundsNothing(quote) ? noRefund : explain({ refund: money(quote.refund) })}</p>
      {lastDay && <p>{text.until({ day: lastDay })}</p>}
    </>
  );
}
