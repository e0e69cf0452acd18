import { apiPath } from "../../common/apiPath";
import { fill, messages } from "../../messages";
import type { Order, Refund, TimelineEntry } from "../../common/api";
import { longDay, money, ordinalEnding, time } from "../../common/format";
import { Parcels } from "../../common/Parcels";
import type { Problem } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { StatusPanel } from "../StatusPanel";
import { AwaitingPayment } from "./AwaitingPayment";
import { CancelButton } from "./CancelButton";
import { MissingAddress } from "./MissingAddress";
import { moneyOf } from "./facts";
import type { OrderProps } from "./OrderProps";
import { UnderWay } from "./UnderWay";

type Props = OrderProps & {
  entries: TimelineEntry[];
  refunds?: Refund[];
  /** Replaces the usual title while the order can be paid. */
  title?: string;
  /** Why the last payment did not go through. */
  problem?: Problem | undefined;
};

/** The status of an order, and what its customer can do. */
export function OrderStatus({ order, entries, refunds = [], reload, title, problem }: Props) {
  const text = messages.status;
  if (order.hold && (order.status === "PREPARING" || order.status === "READY")) {
    return (
      <StatusPanel title={text.holds[order.hold].title}>
        <p>{text.holds[order.hold].detail}</p>
        <div class="row">
          <CancelButton order={order} reload={reload} label={text.cancel} />
        </div>
      </StatusPanel>
    );
  }
  if (order.refunded) {
    return (
      <StatusPanel title={text.refunded.title} settled>
        {refunds.every(({ state }) => state === "REFUNDED") && <p>{text.refunded.detail}</p>}
      </StatusPanel>
    );
  }
  switch (order.status) {
    case "PENDING":
      return <UnderWay {...text.deciding} />;
    case "PAYING":
      return <UnderWay {...text.paying} />;
    case "NOTPAYED":
      return <AwaitingPayment order={order} reload={reload} title={title} problem={problem} />;
    case "RESERVED": {
      const position = order.position ?? 1;
      return (
        <StatusPanel title={messages.queue.title}>
          <p class="number">
            {position}
            <small>{ordinalEnding(position)}</small>
          </p>
          <p>{messages.queue.detail({ ahead: position - 1 })}</p>
          <div class="row">
            <CancelButton order={order} reload={reload} label={messages.queue.leave} />
          </div>
        </StatusPanel>
      );
    }
    case "PREPARING":
      return (
        <StatusPanel title={text.preparing.title} settled>
          <p>{text.preparing.detail}</p>
          <MissingAddress order={order} reload={reload} />
          {!order.packedAt && (
            <div class="row">
              <CancelButton order={order} reload={reload} label={text.cancelPaid} />
            </div>
          )}
        </StatusPanel>
      );
    case "READY":
      return (
        <StatusPanel title={text.ready.title}>
          {order.pickupCode && <p class="number">{order.pickupCode}</p>}
          <p>{text.ready.detail}</p>
          {order.pickup && (
            <p>
              {text.ready.collectBy({
                day: longDay(order.pickup.collectBy),
                time: time(order.pickup.collectBy),
              })}
            </p>
          )}
          <div class="row">
            <CancelButton order={order} reload={reload} label={text.cancelPaid} />
          </div>
        </StatusPanel>
      );
    case "SHIPPING":
      return (
        <StatusPanel title={text.shipping.title}>
          {order.shipment && <Parcels of={order.shipment} />}
        </StatusPanel>
      );
    case "DELIVERED":
    case "COLLECTED":
      return (
        <StatusPanel title={text.done.title} settled>
          <p>{text.done.detail}</p>
        </StatusPanel>
      );
    case "STOCK_OUT":
    case "TIMEOUT":
    case "CANCELLED":
      return <Ended order={order} entries={entries} refunds={refunds} />;
  }
}

/** Shows why an order has ended, what happens to the money, and how to buy the wine after all. */
function Ended({
  order,
  entries,
  refunds,
}: {
  order: Order;
  entries: TimelineEntry[];
  refunds: Refund[];
}) {
  const text = messages.status;
  // The order has no lines if all its bottles were refunded before it ended.
  const line = order.lines[0];
  const { data: wine } = useLoaded(line && apiPath("/api/products/{id}", { id: line.productId }));
  const { title, detail } =
    order.pickup && order.reason === "OVERDUE"
      ? text.notCollected
      : text.ended[order.reason ?? "OPERATOR"];
  // A refund in any state other than REFUNDED has a notice of its own.
  const isPlain = refunds.every(({ state }) => state === "REFUNDED");
  return (
    <StatusPanel title={title} settled>
      {" "}
      <p>
        {" "}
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
          {text.otherWines}
        </a>
      </div>
    </StatusPanel>
  );
}
