import { useEffect, useState } from "preact/hooks";
import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { language } from "../../common/language";
import { isConnected, pushedOrders, useChanges } from "../../common/live";
import { useLoaded } from "../../common/useLoaded";

const SOON = 2000;
export const SLOW_POLL_MILLIS = 10_000;

/**
 * Loads an order. While the page is connected, each change of the order is pushed.
 *
 * @param isOfRelease true on the page of a release. That page waits for the order to be pushed, so
 * that a thousand winners do not request their orders at the same moment.
 * @param received the order, if the page has just received it
 */
export function useOrder(id: string, isOfRelease: boolean, received?: Order) {
  const [waitsForPush, setWaitsForPush] = useState(
    !!received || (isOfRelease && pushedOrders.has(id)),
  );
  const [pushed, take] = useState(pushedOrders.get(id));
  const fetched = useLoaded(waitsForPush ? undefined : apiPath("/api/orders/{id}", { id }));
  const order = newer(fetched.data ?? received, pushed);
  const status = order?.status;
  const reload = () => {
    setWaitsForPush(false);
    return fetched.reload();
  };

  // The order may have been pushed between the first rendering and this effect.
  useEffect(() => take(pushedOrders.get(id)), [id]);
  useChanges((change) => {
    const isOther = change && change.id !== id;
    // A hold changes an order without changing its status.
    const isKnown =
      change?.type === "order" &&
      change.status === order?.status &&
      Date.parse(change.at) <= Date.parse(order.updatedAt);
    if (isOther) return;
    if (change?.order) take(change.order);
    else if (!isKnown) void reload();
  });

  // An order in these states is also polled, because the saga usually decides within a moment and
  // the connection may be dead without the browser knowing.
  const isInProgress = status === "PENDING" || status === "PAYING" || (waitsForPush && !status);
  const pollInterval = isConnected() || isOfRelease ? SLOW_POLL_MILLIS : SOON;
  useEffect(() => {
    if (!isInProgress) return;
    const timer = setInterval(reload, pollInterval);
    return () => clearInterval(timer);
  }, [isInProgress, pollInterval, fetched.reload]);

  return { ...fetched, data: order, reload };
}

/** Loads the timeline of an order, and again after each change. Without an order it is empty. */
export function useTimeline(order: Order | undefined) {
  const { data, reload } = useLoaded(
    order && apiPath("/api/orders/{id}/timeline", { id: order.id, language }),
  );
  // `reload` does nothing before the first load has begun.
  useEffect(() => void reload(), [order?.status, order?.updatedAt]);
  // The timeline comes from another service, which may learn of a change a moment later.
  useEffect(() => {
    const timer = setTimeout(reload, SOON);
    return () => clearTimeout(timer);
  }, [order?.status, order?.updatedAt, reload]);
  return data ?? [];
}

const newer = (fetched?: Order, pushed?: Order) =>
  pushed && !(fetched && Date.parse(fetched.updatedAt) >= Date.parse(pushed.updatedAt))
    ? pushed
    : fetched;
