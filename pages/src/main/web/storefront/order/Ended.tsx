import { apiPath } from "../../common/apiPath";
import { money } from "../../common/format";
import { useLoaded } from "../../common/useLoaded";
import { fill, messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import type { EndedProps } from "../laterSlots";
import { StatusPanel } from "../StatusPanel";
import { hasRecordedMoney, moneyOf } from "../../common/orderFacts";

/** Shows why an order has ended, what happens to the money, and how to buy the wine after all. */
export function Ended({ order, entries, refunds }: EndedProps) {
  const text = orderTexts.ended;
  // The order has no lines if all its bottles were refunded before it ended.
  const line = order.lines[0];
  const { data: wine } = useLoaded(line && apiPath("/api/products/{id}", { id: line.productId }));
  const { title, detail } =
    order.pickup && order.reason === "OVERDUE"
      ? text.notCollected
      : text.reasons[order.reason ?? "OPERATOR"];
  // A refund in any state other than REFUNDED has a notice of its own, and so has money that staff
  // have recorded.
  const isPlain = !hasRecordedMoney(entries) && refunds.every(({ state }) => state === "REFUNDED");
  return (
    <StatusPanel title={title} settled>
      <p>
        {detail}{" "}
        {isPlain &&
          fill(text.money[moneyOf(entries)], {
            amount: money(order.total - (order.keptForBox ?? 0)),
          })}{" "}
        {order.discount > 0 && text.couponBack}
      </p>
      {order.cancellationMessage && <p class="notice">{order.cancellationMessage}</p>}
      <div class="row">
        {line && order.lines.length === 1 && (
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
