import { date } from "../../common/format";
import type { Order } from "../../common/api";
import { badgeOf, stoppingHoldOf } from "../customer/story";
import { text } from "../text";

export function stateOf({ status, displayStatus }: Order) {
  switch (displayStatus) {
    case "REFUNDED":
      return text.orderRefunded;
    case "WITHDRAWN":
      return text.orderWithdrawn;
    case "PACKED":
      return text.packed;
    default:
      // Pages name an order's hold beside its status.
      return text.orderStates[status];
  }
}

/** The state of an order in a list, with the reason if it was cancelled or must not be sent. */
export function OrderState({ of: order }: { of: Order }) {
  const { status, reason } = order;
  const stoppedBy = stoppingHoldOf(order);
  return (
    <>
      <span class={`badge ${stoppedBy ? "danger" : badgeOf(order)}`}>{stateOf(order)}</span>
      {stoppedBy && <div class="soft">{text.holdReasons[stoppedBy]}</div>}
      {order.postponedUntil && (
        <div class="soft">{text.postponement.until({ day: date(order.postponedUntil) })}</div>
      )}
      {status === "NOTPAYED" && order.offlinePayment && (
        <div class="soft">{text.offline.methods[order.offlinePayment.method]}</div>
      )}
      {order.contentsChangedAt && <div class="soft">{text.contentsChangedBadge}</div>}
      {status === "CANCELLED" && reason && <div class="soft">{text.reasons[reason]}</div>}
    </>
  );
}
