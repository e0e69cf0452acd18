import { useEffect, useState } from "preact/hooks";
import type { Order, OrderStatus } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { isConnected, pushedOrders, useChanges } from "../../common/live";
import { useQuery } from "../../common/router";
import { useLoaded } from "../../common/useLoaded";

const SOON = 2000;
const SLOW_PACE = 10_000;
const ENDED: OrderStatus[] = ["STOCK_OUT", "TIMEOUT", "CANCELLED"];
const NEVER_PAID: OrderStatus[] = ["PENDING", "RESERVED", "NOTPAYED", "PAYING", "STOCK_OUT"];

/**
 * Loads an order with its timeline and its refunds. While the page is connected, each change of the
 * order is pushed.
 *
 * @param isOfRelease true on the page of a release, which shows no timeline until the order has
 * ended. That page waits for the order to be pushed, so that a thousand winners do not request
 * their orders at the same moment.
 */
export function useOrder(id: string, isOfRelease = false) {
  const [waitsForPush, setWaitsForPush] = useState(isOfRelease && pushedOrders.has(id));
  const [pushed, take] = useState(pushedOrders.get(id));
  const asked = useLoaded(waitsForPush ? undefined : apiPath("/api/orders/{id}", { id }));
  const order = newer(asked.data, pushed);
  const status = order?.status;
  // The timeline is not loaded while a payment is being sent, because it is about to change and the
  // shop may be very busy.
  const [query] = useQuery();
  const hasTimeline = isOfRelease ? ENDED.includes(status!) : !query.get("paymentKey");
  const timeline = useLoaded(
    hasTimeline ? apiPath("/api/orders/{id}/timeline", { id }) : undefined,
  );
  const refunds = useLoaded(
    status && !NEVER_PAID.includes(status)
      ? apiPath("/api/orders/{id}/refunds", { id, all: true })
      : undefined,
    (all) => (all.some((refund) => refund.status === "PENDING") ? SLOW_PACE : undefined),
  );
  const reload = () => {
    setWaitsForPush(false);
    return Promise.all([asked.reload(), timeline.reload(), refunds.reload()]);
  };

  // The order may have been pushed between the first rendering and this effect.
  useEffect(() => take(pushedOrders.get(id)), [id]);
  useChanges((change) => {
    const isOther = change && change.id !== id;
    const isKnown = change?.type === "order" && change.status === status;
    if (isOther) return;
    if (change?.order) take(change.order);
    else if (!isKnown) void reload();
  });

  // An order in these states is also polled, because the saga usually decides within a moment and
  // the connection may be dead without the browser knowing.
  const isUnderWay = status === "PENDING" || status === "PAYING" || (waitsForPush && !status);
  const pace = isConnected() || isOfRelease ? SLOW_PACE : SOON;
  useEffect(() => {
    if (!isUnderWay) return;
    const timer = setInterval(reload, pace);
    return () => clearInterval(timer);
  }, [isUnderWay, pace, asked.reload]);

  // The timeline comes from another service, which may learn of a change a moment later.
  useEffect(() => {
    const timer = setTimeout(() => void Promise.all([timeline.reload(), refunds.reload()]), SOON);
    return () => clearTimeout(timer);
  }, [status, order?.updatedAt, timeline.reload, refunds.reload]);

  const loaded = { ...asked, data: order };
  return { loaded, entries: timeline.data ?? [], refunds: refunds.data ?? [], reload };
}

const newer = (asked?: Order, pushed?: Order) =>
  pushed && !(asked && Date.parse(asked.updatedAt) >= Date.parse(pushed.updatedAt))
    ? pushed
    : asked;
