import { useEffect } from "preact/hooks";
import type { Order, OrderStatus, Refund, TimelineEntry } from "../../common/api";
import { useChanges } from "../../common/live";
import { useLoaded } from "../../common/useLoaded";

const SOON = 2000;
const RUSH_PACE = 10_000;
const REFUND_PACE = 10_000;
const NEVER_PAID: OrderStatus[] = ["PENDING", "RESERVED", "NOTPAYED", "PAYING", "STOCK_OUT"];

/** An order, its timeline and its refunds, updated with each change. */
export function useOrder(id: string, isOfRelease = false) {
  const loaded = useLoaded<Order>(`/api/orders/${id}`);
  const status = loaded.data?.status;
  // The saga of such an order, which has the timeline, starts when the crowd has its answers.
  const isInRush = loaded.data ? status === "PENDING" && !!loaded.data.eventId : isOfRelease;
  const timeline = useLoaded<TimelineEntry[]>(isInRush ? undefined : `/api/orders/${id}/timeline`);
  const refunds = useLoaded<Refund[]>(
    status && !NEVER_PAID.includes(status) ? `/api/orders/${id}/refunds?all=true` : undefined,
    (all) => (all.some((refund) => refund.status === "PENDING") ? REFUND_PACE : undefined),
  );
  const reload = () => Promise.all([loaded.reload(), timeline.reload(), refunds.reload()]);

  useChanges((change) => {
    const isOther = change && change.id !== id;
    const isKnown = change?.type === "order" && change.status === status;
    if (!isOther && !isKnown) void reload();
  });

  // The saga usually decides within a moment, and the notification may get lost.
  const isUnderWay = status === "PENDING" || status === "PAYING";
  const pace = isInRush ? RUSH_PACE : SOON;
  useEffect(() => {
    if (!isUnderWay) return;
    const timer = setInterval(reload, pace);
    return () => clearInterval(timer);
  }, [isUnderWay, pace]);

  // Another service has the timeline, and may get the new status a moment later.
  useEffect(() => {
    const timer = setTimeout(() => void Promise.all([timeline.reload(), refunds.reload()]), SOON);
    return () => clearTimeout(timer);
  }, [status, refunds.reload]);

  return { loaded, entries: timeline.data ?? [], refunds: refunds.data ?? [], reload };
}
