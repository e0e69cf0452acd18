import { useEffect, useRef, useState } from "preact/hooks";
import type { Order, OrderStatus } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { useLoaded } from "../../common/useLoaded";
import { SLOW_POLL_MILLIS, useTimeline } from "./useOrder";

const NEVER_PAID: OrderStatus[] = ["PENDING", "BACKORDERED", "NOTPAYED", "PAYING", "STOCK_OUT"];

/**
 * Loads the timeline and the refunds of an order.
 *
 * @param isJustPaid such an order has no refunds, and its customer has seen every step. Its history
 * stays folded and is not loaded, until the customer asks for it or the order changes again.
 */
export function useHistory(order: Order, isJustPaid = false) {
  const { id, status, updatedAt } = order;
  const [isWanted, setWanted] = useState(!isJustPaid);
  const paidAt = useRef<number | undefined>(undefined);
  if (status === "PREPARING") paidAt.current ??= Date.parse(updatedAt);
  const isFolded = !isWanted && (status === "PAYING" || paidAt.current === Date.parse(updatedAt));

  const entries = useTimeline(isFolded ? undefined : order);
  const refunds = useLoaded(
    isFolded || NEVER_PAID.includes(status)
      ? undefined
      : apiPath("/api/orders/{id}/refunds", { id, all: true }),
    (all) => (all.some((refund) => refund.status === "PENDING") ? SLOW_POLL_MILLIS : undefined),
  );
  useEffect(() => void refunds.reload(), [status, updatedAt]);

  return {
    entries,
    refunds: refunds.data ?? [],
    unfold: isFolded ? () => setWanted(true) : undefined,
  };
}
