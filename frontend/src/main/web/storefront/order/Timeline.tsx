import { useRef } from "preact/hooks";
import { orderTexts } from "../../messages/later";
import type { Order, TimelineEntry } from "../../common/api";
import { deadline, money, seconds } from "../../common/format";

type Props = {
  order: Order;
  entries: TimelineEntry[];
  /** Is given while only the payment is shown, and loads the other entries. */
  unfold: (() => void) | undefined;
};

/** These steps lie within one payment, and tell a customer nothing that the next entry does not. */
const HIDDEN: TimelineEntry["code"][] = ["OFFLINE_PAYMENT_ACCEPTED", "STOCK_COMMITTED"];

/** The events of an order in the words of the API, and the next step at the end. */
export function Timeline({ order, entries, unfold }: Props) {
  const text = orderTexts.timeline;
  const next = nextStep(order);
  const list = useRef<HTMLOListElement>(null);
  // The button disappears, so the list takes the focus.
  const showAll = () => {
    list.current?.focus();
    unfold?.();
  };
  return (
    <>
      <ol class="timeline" ref={list} tabIndex={-1}>
        {unfold && order.status === "PREPARING" && order.total > 0 && (
          <li>
            <time dateTime={order.updatedAt}>{seconds(order.updatedAt)}</time>
            <p>{text.paid({ amount: money(order.total) })}</p>
          </li>
        )}

        {entries
          .filter(({ code, superseded }) => !superseded && !HIDDEN.includes(code))
          .map(({ at, outcome, detail }) => (
            <li class={outcome === "REJECTED" ? "rejected" : ""}>
              <time dateTime={at}>{seconds(at)}</time>
              <p>{detail}</p>
            </li>
          ))}
        {next && (
          <li class="next">
            <span>{text.comesNext}</span>
            <p>{next}</p>
          </li>
        )}
      </ol>
      {unfold && (
        <div class="row">
          <button class="button" type="button" onClick={showAll}>
            {text.showAll}
          </button>
        </div>
      )}
    </>
  );
}

/** The next step. Its amount and its deadline are the order's, because both can still change. */
function nextStep({ displayStatus, total, paymentDueAt, offlinePayment }: Order) {
  const text = orderTexts.timeline;
  if (displayStatus !== "NOTPAYED") return text.next[displayStatus];
  if (offlinePayment?.method === "AT_PICKUP") return text.payInStore;
  if (offlinePayment || !paymentDueAt) return text.next.NOTPAYED;
  const payBy = text.payBy({ amount: money(total), due: deadline(paymentDueAt) });
  return `${payBy} ${text.next.NOTPAYED}`;
}
