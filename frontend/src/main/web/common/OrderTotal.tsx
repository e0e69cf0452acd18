import type { Order } from "./api";
import { apiPath } from "./apiPath";
import { money } from "./format";
import { isNothingKept } from "./orderFacts";
import { useLoaded } from "./useLoaded";

/**
 * The total of an order in a list. Refunds lower that total, so an order that was refunded in full
 * shows the sum of its refunds, struck through.
 */
export function OrderTotal({ of: order }: { of: Order }) {
  const isRefunded = order.refunded || isNothingKept(order);
  const { data: refunds } = useLoaded(
    isRefunded ? apiPath("/api/orders/{id}/refunds", { id: order.id, all: true }) : undefined,
  );
  const refunded = refunds?.at(-1)?.runningTotal;
  if (isRefunded) return refunded ? <s>{money(refunded.amount)}</s> : null;
  return order.total > 0 ? <>{money(order.total)}</> : null;
}
