import type { Order, Refund, TimelineEntry } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { money } from "../../common/format";
import { useLoaded } from "../../common/useLoaded";
import { fill, messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import { StatusPanel } from "../StatusPanel";
import { basket, basketCases } from "../basket/basket";
import { mergedLines } from "../basket/cases";
import { isOneWine } from "./refillBasket";

/**
 * Shows what has become of the money of an ended order. It was never charged, was only authorised,
 * is being returned, or has been returned. Some providers charge when they authorise.
 */
function moneyOf(codes: TimelineEntry["code"][]) {
  if (codes.includes("PAYMENT_REFUNDED")) return "returned";
  if (codes.includes("PAYMENT_CAPTURED")) return "returning";
  return codes.includes("PAYMENT_AUTHORIZED") ? "released" : "none";
}

type Props = { order: Order; entries: TimelineEntry[]; refunds: Refund[] };

/** Shows why an order has ended, what happens to the money, and how to buy the wine after all. */
export function Ended({ order, entries, refunds }: Props) {
  const text = orderTexts.ended;
  // The order has no lines if all its bottles were refunded before it ended.
  const line = order.lines[0];
  const { data: wine } = useLoaded(line && apiPath("/api/products/{id}", { id: line.productId }));
  const { title, detail } =
    order.pickup && order.reason === "OVERDUE"
      ? text.notCollected
      : text.reasons[order.reason ?? "OPERATOR"];
  const isInBasket = mergedLines(basket.use(), basketCases.use()).some(
    (it) => it.wine.id === line?.productId,
  );
  const codes = entries.map(({ code }) => code);
  // A refund in any state other than REFUNDED has a notice of its own, and so has money that staff
  // have recorded.
  const isPlain =
    !codes.includes("MONEY_RECEIVED") && refunds.every(({ state }) => state === "REFUNDED");
  // An immediate payment method may have taken an earlier total, and that is what is refunded.
  const onlyRefund = refunds.length === 1 ? refunds.find(({ id }) => id === order.id) : undefined;
  // The order's total is not what was paid then, so only the finished refund has the amount.
  const isAmountKnown = order.reason !== "AMOUNT_MISMATCH" || codes.includes("PAYMENT_REFUNDED");
  return (
    <StatusPanel title={title} settled>
      <p>
        {detail}{" "}
        {isPlain &&
          isAmountKnown &&
          fill(text.money[moneyOf(codes)], {
            amount: money(onlyRefund?.amount ?? order.totalLessKeptForBox ?? order.total),
          })}{" "}
        {order.otherDiscount > 0 && text.promoCodeBack}
      </p>
      {order.cancellationMessage && <p class="notice">{order.cancellationMessage}</p>}
      <div class="row">
        {isInBasket && (
          <a class="button primary" href="/basket">
            {orderTexts.basket.back}
          </a>
        )}
        {!isInBasket && line && isOneWine(order) && (
          <a class="button primary" href={`/products/${line.productId}`}>
            {wine && wine.available > 0 ? text.orderAgain({ left: wine.available }) : text.showWine}
          </a>
        )}
        <a class="button" href="/">
          {messages.status.otherWines}
        </a>
      </div>
    </StatusPanel>
  );
}
