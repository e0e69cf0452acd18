import { useEffect, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import type { Order, OrderLine, WithdrawalReason, Withdrawals } from "../../common/api";
import { now } from "../../common/clock";
import { Failure } from "../../common/Failure";
import { longDay, money } from "../../common/format";
import { singlesOf } from "../../common/orderItems";
import { WithdrawalReasonField } from "../../common/WithdrawalReasonField";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded, type Loaded } from "../../common/useLoaded";
import { refundsNothing } from "../../common/useQuote";
import { orderedTitleOf } from "../../common/wineTexts";
import type { OrderProps } from "./OrderProps";
import { ReduceLineButton } from "./ReduceLineButton";

/** Loads the returns of an order, unless its customer can simply cancel it. */
export function useWithdrawals({ id, status, sentToCellarAt, boxId, hold, updatedAt }: Order) {
  const applies =
    ["SHIPPING", "DELIVERED", "COLLECTED"].includes(status) ||
    (status === "PREPARING" && (sentToCellarAt || boxId)) ||
    (hold === "WITHDRAWAL" && status !== "CANCELLED");
  const loaded = useLoaded(applies ? apiPath("/api/orders/{id}/withdrawals", { id }) : undefined);
  // Staff may decide on a request while the page is open.
  useEffect(() => void (applies && loaded.reload()), [updatedAt]);
  return applies ? loaded : { ...loaded, data: undefined };
}

type Props = OrderProps & { line: OrderLine; of: Loaded<Withdrawals> };

/** Offers to return bottles of a line, or shows the status of a return. */
export function LineWithdrawal({ order, reload, line, of }: Props) {
  const text = orderTexts.withdrawal;
  const [reason, setReason] = useState<WithdrawalReason>("CHANGED_MIND");
  const cancellation = useAction();
  const isInShop = ["PREPARING", "READY"].includes(order.status);
  const afterReturn = reason === "CHANGED_MIND" ? text.detail : text.merchantFault;
  const explain = isInShop ? text.inShop.detail : afterReturn;
  const requested = of.data?.withdrawals.filter(
    ({ productId, status }) => productId === line.productId && status === "REQUESTED",
  );
  if (!requested) return null;

  const left = line.quantity - requested.reduce((sum, { quantity }) => sum + quantity, 0);
  // There is no deadline until the delivery has been recorded.
  const until = of.data?.until;
  const lastDay = until && longDay(Date.parse(until) - 1);
  const isPast = (end?: string) => !!end && now() >= Date.parse(end);
  const cancelWithdrawal = (id: string) =>
    call("DELETE", apiPath("/api/withdrawals/{id}", { id })).then(async () => {
      await Promise.all([of.reload(), reload()]);
    });
  return (
    <>
      {requested.map(({ id, quantity, reason: stated, late }) => (
        <div class="notice stack" key={id}>
          <p>
            {isInShop || late
              ? text.recorded({
                  units: messages.units({ count: quantity, pack: line.packSize ?? 1 }),
                })
              : text.requested({ count: quantity, pack: line.packSize ?? 1 })}
          </p>
          <p class="soft">{text.reasons[stated]}</p>
          <button
            class="link"
            type="button"
            aria-disabled={cancellation.isBusy}
            onClick={() => void cancellation.run(() => cancelWithdrawal(id))}
          >
            {text.keep}
          </button>
        </div>
      ))}

      <Failure of={cancellation.problem} />
      {!isPast(of.data?.lateRequestsUntil) && !order.refunded && !order.replaces && left > 0 && (
        <ReduceLineButton
          order={order}
          line={line}
          max={left}
          initial={Math.min(left, singlesOf(order, line) || left)}
          label={isInShop ? text.inShop.button : text.button}
          confirm={isInShop ? text.inShop.confirm : text.confirm}
          title={(isInShop ? text.inShop.title : text.title)({ wine: orderedTitleOf(line) })}
          cancelLabel={text.keep}
          withdrawalReason={reason}
          fields={
            !isInShop && (
              <WithdrawalReasonField
                label={text.why}
                names={text.reasons}
                value={reason}
                onChange={setReason}
              />
            )
          }
          action={async (units) => {
            const body = { ...units, reason };
            await call("POST", apiPath("/api/orders/{id}/withdrawals", { id: order.id }), { body });
            await Promise.all([of.reload(), reload()]);
          }}
        >
          {(quote) =>
            // A late request may be declined, so it is promised no refund.
            lastDay && isPast(until) ? (
              <p>{text.late({ day: lastDay })}</p>
            ) : (
              <>
                <p>
                  {refundsNothing(quote) ? text.noRefund : explain({ refund: money(quote.refund) })}
                </p>
                {lastDay && <p>{text.until({ day: lastDay })}</p>}
              </>
            )
          }
        </ReduceLineButton>
      )}
    </>
  );
}
