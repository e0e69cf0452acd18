import { useEffect } from "preact/hooks";
import { apiPath } from "../common/apiPath";
import { now } from "../common/clock";
import { Countdown, useSecondsLeft } from "../common/Countdown";
import { deadline } from "../common/format";
import { useLoaded } from "../common/useLoaded";
import { messages } from "../messages";

const POLL_MILLIS = 2000;

/** The countdown to an order's payment deadline, which a grace period can move. */
export function TimeLeft({ id }: { id: string }) {
  const text = messages.status.toPay;
  const { data: order, reload } = useLoaded(apiPath("/api/orders/{id}", { id }));
  const seconds = useSecondsLeft(order?.paymentDueAt);
  const isOpen = order?.status === "NOTPAYED" || order?.status === "PAYING";
  const isOverdue = isOpen && Date.parse(order.paymentDueAt!) <= now();
  useEffect(() => {
    if (!isOverdue) return;
    const timer = setInterval(reload, POLL_MILLIS);
    return () => clearInterval(timer);
  }, [isOverdue, reload]);

  if (order?.status === "TIMEOUT")
    return (
      <p class="notice danger" role="alert">
        {text.over.title}
      </p>
    );
  if (!isOpen) return null;
  const due = deadline(order.paymentDueAt!);
  const detail = order.graceEndsAt === order.paymentDueAt ? text.graceDetail : text.detail;
  return (
    <div class="countdown">
      <Countdown seconds={seconds} late={seconds < 60} />
      <p role="status">{isOverdue ? text.over.detail : detail({ due })}</p>
    </div>
  );
}
