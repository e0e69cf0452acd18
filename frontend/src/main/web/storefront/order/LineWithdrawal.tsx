import { useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { orderTexts } from "../../messages/later";
import type { Order, OrderLine, WithdrawalReason, Withdrawals } from "../../common/api";
import { now } from "../../common/clock";
import { Failure } from "../../common/Failure";
import { longDay, money } from "../../common/format";
import { WithdrawalReasonField } from "../../common/WithdrawalReasonField";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded, type Loaded } from "../../common/useLoaded";
import { orderedTitleOf } from "../../common/wineTexts";
import { ReduceLineButton } from "./ReduceLineButton";

/** Loads the returns of an order. Nothing is loaded before the wine has left the shop. */
export const useWithdrawals = ({ id, status }: Order) =>
  useLoaded(
    ["SHIPPING", "DELIVERED", "COLLECTED"].includes(status)
      ? apiPath("/api/orders/{id}/withdrawals", { id })
      : undefined,
  );

type Props = { order: Order; line: OrderLine; of: Loaded<Withdrawals> };

/** Offers to return bottles of a line, or shows the status of a return. */
export function LineWithdrawal({ order, line, of }: Props) {
  const text = orderTexts.withdrawal;
  const [reason, setReason] = useState<WithdrawalReason>("CHANGED_MIND");
  const cancellation = useAction();
  const explain = reason === "CHANGED_MIND" ? text.detail : text.merchantFault;
  const requested = of.data?.withdrawals.filter(
    ({ productId, status }) => productId === line.productId && status === "REQUESTED",
  );
  if (!requested) return null;

  const left = line.quantity - requested.reduce((sum, { quantity }) => sum + quantity, 0);
  // There is no deadline until the delivery has been recorded.
  const until = of.data?.until;
  const isInTime = !until || now() < Date.parse(until);
  const cancelWithdrawal = (id: string) =>
    call("DELETE", apiPath("/api/withdrawals/{id}", { id })).then(of.reload);
  return (
    <>
      {requested.map(({ id, quantity, reason: stated }) => (
        <div class="notice stack" key={id}>
          <p>{text.requested({ count: quantity, pack: line.packSize ?? 1 })}</p>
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
      {isInTime && !order.refunded && !order.replaces && left > 0 && (
        <ReduceLineButton
          order={order}
          line={line}
          max={left}
          initial={left}
          label={text.button}
          confirm={text.confirm}
          title={text.title({ wine: orderedTitleOf(line) })}
          cancelLabel={text.keep}
          withdrawalReason={reason}
          fields={
            <WithdrawalReasonField
              label={text.why}
              names={text.reasons}
              value={reason}
              onChange={setReason}
            />
          }
          action={async (units) => {
            const body = { ...units, reason };
            await call("POST", apiPath("/api/orders/{id}/withdrawals", { id: order.id }), { body });
            await of.reload();
          }}
        >
          {({ refund }) => (
            <>
              <p>{explain({ refund: money(refund) })}</p>
              {until && <p>{text.until({ day: longDay(Date.parse(until) - 1) })}</p>}
            </>
          )}
        </ReduceLineButton>
      )}
    </>
  );
}
