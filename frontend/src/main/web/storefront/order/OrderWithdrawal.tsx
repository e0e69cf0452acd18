import { useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import type { WithdrawalReason, Withdrawals } from "../../common/api";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { call } from "../../common/session";
import type { Loaded } from "../../common/useLoaded";
import { useQuote } from "../../common/useQuote";
import { orderedTitleOf } from "../../common/wineTexts";
import { isInShop, ReasonField, returnableUnits, WithdrawalOutcome } from "./LineWithdrawal";
import type { OrderProps } from "./OrderProps";
import { LostTerms } from "./ReduceLineButton";

/** Offers to return all that is left of an order with several wines. */
export function OrderWithdrawal({ order, reload, of }: OrderProps & { of: Loaded<Withdrawals> }) {
  const text = orderTexts.withdrawal;
  const [reason, setReason] = useState<WithdrawalReason>("CHANGED_MIND");
  const [isOpen, setOpen] = useState(false);
  const left = order.lines
    .map((line) => ({ ...line, quantity: returnableUnits(order, line, of.data) }))
    .filter(({ quantity }) => quantity > 0);
  const lines = left.map(({ productId, quantity }) => ({ productId, quantity }));
  const isOffered = left.length > 1;
  const { quote, problem } = useQuote(
    order,
    isOffered && isOpen ? { lines, withdrawalReason: reason } : undefined,
  );
  if (!isOffered) return null;

  const label = isInShop(order) ? text.all.inShop : text.all.button;
  return (
    <div class="row">
      <ConfirmButton
        label={label}
        confirm={isInShop(order) ? text.inShop.confirm : text.all.confirm}
        title={label}
        cancelLabel={text.all.keep}
        onToggle={setOpen}
        isBlocked={!quote}
        action={async () => {
          const path = apiPath("/api/orders/{id}/withdrawals/all", { id: order.id });
          await call("POST", path, { body: { reason } });
          await Promise.all([of.reload(), reload()]);
        }}
      >
        {isOpen && (
          <>
            <ul>
              {left.map((line) => (
                <li key={line.productId}>
                  {orderedTitleOf(line)},{" "}
                  {messages.units({ count: line.quantity, pack: line.packSize ?? 1 })}
                </li>
              ))}
            </ul>
            <ReasonField order={order} value={reason} onChange={setReason} />
          </>
        )}
        <div class="stack" role="status">
          {quote && <LostTerms order={order} quote={quote} />}
          {quote && (
            <WithdrawalOutcome order={order} until={of.data?.until} reason={reason} quote={quote} />
          )}
        </div>
        <Failure of={problem} />
      </ConfirmButton>
    </div>
  );
}
