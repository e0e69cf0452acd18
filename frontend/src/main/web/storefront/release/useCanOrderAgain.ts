import { useEffect } from "preact/hooks";
import { can } from "../../common/actions";
import type { Entry, Order, Sale } from "../../common/api";
import { hasEnded, isUnpaid } from "../../common/orderFacts";
import { isCached, useLoaded } from "../../common/useLoaded";
import { optionalEntryPath } from "./useEntry";

const POLL_MILLIS = 2000;

/**
 * Whether a winner can enter the release again. The server is asked once the order is paid or has
 * ended, so that a thousand winners send no request while they pay.
 */
export function useCanOrderAgain(sale: Sale, order: Order | undefined) {
  const path = order && !isUnpaid(order) ? optionalEntryPath(sale) : undefined;
  // An order gives its bottles back a moment after it has ended.
  const { data, reload } = useLoaded(path, (entry: Entry | undefined) =>
    order && hasEnded(order) && entry?.orderId === order.id ? POLL_MILLIS : undefined,
  );
  useEffect(() => void (path && reload()), [order?.updatedAt, sale.status]);
  if (!path || !isCached(path)) return false;
  // A customer whose only order has ended has no entry, like any other visitor.
  return data ? can(data.actions?.order) : sale.status !== "CLOSED";
}
