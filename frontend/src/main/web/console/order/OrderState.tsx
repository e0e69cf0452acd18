import type { Order } from "../../common/api";
import { badgeOf } from "../customer/story";
import { text } from "../text";

export function stateOf({ status, refunded, packedAt }: Order) {
  if (refunded) return text.orderRefunded;
  return status === "PREPARING" && packedAt ? text.packed : text.orderStates[status];
}

/** The state of an order in a list, with the reason if it was cancelled or must not be sent. */
export function OrderState({ of: order }: { of: Order }) {
  const { status, reason, hold } = order;
  const isHeld = hold && (hold === "CHARGEBACK" || ["PREPARING", "READY"].includes(status));
  return (
    <>
      <span class={`badge ${isHeld ? "danger" : badgeOf(order)}`}>{stateOf(order)}</span>
      {isHeld && <div class="soft">{text.holdReasons[hold]}</div>}
      {status === "NOTPAYED" && order.offlinePayment && (
        <div class="soft">{text.offline.methods[order.offlinePayment.method]}</div>
      )}
      {order.contentsChangedAt && <div class="soft">{text.contentsChangedBadge}</div>}
      {status === "CANCELLED" && reason && <div class="soft">{text.reasons[reason]}</div>}
    </>
  );
}
