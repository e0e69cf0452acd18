import { orderTexts } from "../../messages/later";
import { Withdrawn } from "./Withdrawn";
import { can } from "../../common/actions";
import type { Refund, TimelineEntry } from "../../common/api";
import { longDay, ordinalEnding, time } from "../../common/format";
import { Parcels } from "../../common/Parcels";
import type { Problem } from "../../common/session";
import { messages } from "../../messages";
import { StatusPanel } from "../StatusPanel";
import { AwaitingPayment } from "./AwaitingPayment";
import { CancelButton } from "./CancelButton";
import { Ended } from "./Ended";
import { InProgress } from "./InProgress";
import { MissingAddress } from "./MissingAddress";
import { OnHold } from "./OnHold";
import type { OrderProps } from "./OrderProps";
import { PaymentInstructions } from "./PaymentInstructions";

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
  const payment = order.offlinePayment ? (
    <PaymentInstructions
      key={order.offlinePayment.method}
      order={order}
      reload={reload}
      problem={problem}
    />
  ) : (
    <AwaitingPayment order={order} reload={reload} title={title} problem={problem} />
  );
  switch (order.displayStatus) {
    case "ON_HOLD":
      return <OnHold order={order} reload={reload} />;
    case "WITHDRAWN":
      // Anybody can send the withdrawal form, so it does not keep the customer from paying.
      return can(order.actions.pay) ? (
        <>
          <p class="notice warning">{orderTexts.withdrawn.unpaid}</p>
          {payment}
        </>
      ) : (
        <Withdrawn order={order} reload={reload} />
      );
    case "REFUNDED":
      return (
        <StatusPanel title={text.refunded.title} settled>
          {refunds.every(({ state }) => state === "REFUNDED") && <p>{text.refunded.detail}</p>}
        </StatusPanel>
      );
    case "PENDING":
      return <InProgress {...text.deciding} />;
    case "PAYING":
      return <InProgress {...text.paying} />;
    case "NOTPAYED":
      return payment;
    case "BACKORDERED": {
      const position = order.position ?? 1;
      return (
        <StatusPanel title={messages.waitlist.title}>
          <p class="number">
            {position}
            <small>{ordinalEnding(position)}</small>
          </p>
          <p>{messages.waitlist.detail({ ahead: position - 1 })}</p>
          <div class="row">
            <CancelButton order={order} reload={reload} label={messages.waitlist.leave} />
          </div>
        </StatusPanel>
      );
    }
    case "PREPARING":
    case "PACKED":
      return (
        <StatusPanel title={text.preparing.title} settled>
          {!order.postponedUntil && (
            <p>{text.preparing.detail({ isPickup: order.fulfilment?.type === "PICKUP" })}</p>
          )}
          {can(order.actions.chooseFulfilment) && <MissingAddress order={order} reload={reload} />}
          <div class="row">
            {order.fulfilment && (
              <a class="button primary" href="/">
                {text.otherWines}
              </a>
            )}
            <CancelButton order={order} reload={reload} label={text.cancelPaid} />
          </div>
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
