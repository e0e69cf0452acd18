import { useRef } from "preact/hooks";
import { orderTexts } from "../../messages/later";
import type { Order, TimelineEntry } from "../../common/api";
import { deadline, money, seconds } from "../../common/format";
import { language } from "../../common/language";
import { numbersOf } from "../../common/Parcels";
import { member } from "../../common/member";
import { hasRecordedMoney, moneyOf } from "../../common/orderFacts";

type Props = {
  order: Order;
  entries: TimelineEntry[];
  /** Is given while only the payment is shown, and loads the other entries. */
  unfold: (() => void) | undefined;
};

/** The events of an order, and the next step at the end. */
export function Timeline({ order, entries, unfold }: Props) {
  const text = orderTexts.timeline;
  const paysInStore = order.status === "NOTPAYED" && order.directPayment?.way === "AT_PICKUP";
  const next =
    !order.hold && !order.refunded && (paysInStore ? text.payInStore : text.next[order.status]);
  const list = useRef<HTMLOListElement>(null);
  // The button disappears, so the list takes the focus.
  const showAll = () => {
    list.current?.focus();
    unfold?.();
  };
  return (
    <>
      <ol class="timeline" ref={list} tabIndex={-1}>
        {unfold && order.status === "PREPARING" && (
          <li>
            <time dateTime={order.updatedAt}>{seconds(order.updatedAt)}</time>
            <p>{text.paid({ amount: money(order.total) })}</p>
          </li>
        )}

        {entries.map((entry) => {
          const words = tell(entry, entries, order);
          return (
            words && (
              <li class={entry.outcome === "REFUSED" ? "refused" : ""}>
                <time dateTime={entry.at}>{seconds(entry.at)}</time>
                <p>{words}</p>
              </li>
            )
          );
        })}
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

/** The text of an entry in the customer's language; undefined if it is not shown. */
function tell(entry: TimelineEntry, all: TimelineEntry[], order: Order): string | undefined {
  const text = orderTexts.timeline;
  const { step, outcome, reason } = entry;
  // The amount and the bottles are taken from the entry, which has them as they were at its time,
  // while the order has only the current ones.
  const { amount, bottles } = entry;
  const withAmount = (words: (values: { amount: string }) => string) =>
    amount === undefined ? entry.detail : words({ amount: money(amount) });
  const alike = all.filter((other) => other.step === step && other.outcome === outcome);
  switch (`${step} ${outcome}`) {
    case "ORDER DONE":
      return text.placed;
    case "CHECK_STOCK DONE":
      return bottles === undefined ? entry.detail : text.setAside({ count: bottles });
    case "CHECK_STOCK WAITING":
      return text.inQueue;
    case "CHECK_STOCK ENDED":
      return text.stockBack;
    case "APPLY_COUPON DONE":
      return withAmount(text.couponUsed);
    case "APPLY_COUPON REFUSED":
      if (!reason) return text.couponLost;
      break;
    case "APPLY_COUPON ENDED":
      return text.couponBack;
    case "PAYMENT WAITING": {
      // Each extension of the deadline adds an entry. Only the last one is shown.
      if (entry !== alike.at(-1)) return undefined;
      const due = amountDue(entry, all, order);
      if (due === undefined) return entry.detail;
      return order.paymentDueAt
        ? text.toPay.by({ amount: money(due), due: deadline(order.paymentDueAt) })
        : text.toPay.plain({ amount: money(due) });
    }
    case "PAYMENT DONE": {
      if (hasRecordedMoney(all)) return amount === undefined ? undefined : text.paidInFull;
      const words = [text.approved, undefined, withAmount(text.paid)];
      return words[alike.indexOf(entry)];
    }
    case "PAYMENT ENDED":
      return withAmount(hasRecordedMoney(all) ? text.givenBack : text.refunded);
    case "PAY_AT_PICKUP WAITING":
      return text.chosePickup;
    case "PAY_BY_TRANSFER WAITING":
      return text.choseTransfer;
    case "MONEY DONE":
      return withAmount(text.received);
    case "MONEY ENDED":
      return withAmount(text.givenBack);
    case "MONEY_CORRECTION DONE":
      return withAmount(text.corrected);
    case "SHIPMENT DONE": {
      const isLast = entry === alike.at(-1);
      if (isLast && order.status === "DELIVERED") return text.delivered;
      // After a correction, only the last shipment is shown.
      const isCurrent =
        alike.indexOf(entry) === alike.length - (order.status === "DELIVERED" ? 2 : 1);
      const shipment = isCurrent ? order.shipment : undefined;
      return shipment
        ? text.shipped.with({
            carrier: shipment.carrier,
            trackingNumber: numbersOf(shipment).join(", "),
          })
        : text.shipped.plain;
    }
    case "ADDRESS DONE":
      return text.addressChanged;
    case "SHIPMENT ENDED":
      return text.notShipped;
    case "PICKUP WAITING":
      return isExtension(entry, all) ? text.moreTimeToCollect : text.ready;
    case "STORE DONE":
      return text.storeMoved;
    case "PICKUP DONE":
      return text.collected;
    case "ORDER ENDED":
      return moneyOf(all) === "none" ? text.endedFree : text.ended;
  }
  // The API's text is preferred because it names the wine or coupon. It comes in the account's
  // language, so it is used only if the page has that language too.
  const isReadable = member.get()?.locale === language;
  if (outcome !== "REFUSED" || !reason || isReadable) return entry.detail;
  return order.pickup && reason === "OVERDUE"
    ? orderTexts.ended.notCollected.title
    : text.refused[reason];
}

/**
 * Whether this entry only extends the pick-up deadline of an order that was already waiting in the
 * store.
 */
const isExtension = (entry: TimelineEntry, all: TimelineEntry[]) =>
  all.slice(0, all.indexOf(entry)).findLast(({ step }) => step === "PICKUP")?.outcome === "WAITING";

/**
 * Returns the amount that was due at an entry. It includes a delivery that was chosen later, and
 * lines that were cancelled later.
 */
function amountDue(entry: TimelineEntry, all: TimelineEntry[], order: Order) {
  const next = all
    .slice(all.indexOf(entry))
    .find(({ step, outcome, amount }) =>
      step === "PAYMENT" ? outcome === "DONE" && amount !== undefined : step === "CANCELLATION",
    );
  return next ? (next.amount ?? entry.amount) : order.total;
}
