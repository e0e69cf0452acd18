import { can } from "../../common/actions";
import type { Api, Order, OrderItem } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { useSecondsLeft } from "../../common/Countdown";
import { day, duration } from "../../common/format";
import { useChanges } from "../../common/live";
import { bottlesOf } from "../../common/orderFacts";
import { OrderTotal } from "../../common/OrderTotal";
import { Label } from "../../common/pictures";
import { useLoaded } from "../../common/useLoaded";
import { orderedTitleOf, titleOf } from "../../common/wineTexts";
import { messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import { AccountPage } from "../account/AccountPage";
import { PasskeyOffer } from "../account/Passkeys";
import { Unloaded } from "../Unloaded";
import { GuestOrders } from "./GuestOrders";
import { OrderAgain } from "./OrderAgain";
import { OrderedCasePicture } from "./OrderedCase";
import { Waitlists } from "./Waitlists";

/** The customer's orders. Those that have to be paid come first. */
export function OrdersPage() {
  const loaded = useLoaded(apiPath("/api/orders", { size: 100 }));
  useChanges((change) => {
    const listed = loaded.data?.content.find(({ id }) => id === change?.id);
    const isKnown = change?.order
      ? listed?.displayStatus === change.order.displayStatus
      : listed?.status === change?.status;
    if (!change || (change.type === "order" && !isKnown)) void loaded.reload();
  });
  if (!loaded.data) return <Unloaded loaded={loaded} />;

  const isOpen = ({ actions }: Order) => can(actions.pay);
  const orders = loaded.data.content.toSorted((a, b) => Number(isOpen(b)) - Number(isOpen(a)));
  return (
    <AccountPage tab="orders">
      <GuestOrders onClaimed={loaded.reload} />
      {orders.length === 0 && (
        <p>
          {orderTexts.orders.none} <a href="/">{orderTexts.orders.showWines}</a>
        </p>
      )}
      <ul class="lines">
        {orders.map((order) => (
          <Row key={order.id} order={order} />
        ))}
      </ul>
      <Waitlists />
      <PasskeyOffer />
    </AccountPage>
  );
}

function Row({ order }: { order: Order }) {
  const lines = order.items.flatMap(
    (item): (OrderItem | Api["OrderItemWine"])[] => item.wines ?? [item],
  );
  const refunded = bottlesOf({ lines: lines.map((it) => ({ ...it, quantity: it.refunded })) });
  const [first] = order.items;
  const id = first?.productId;
  const { data: wine } = useLoaded(id && apiPath("/api/products/{id}", { id }));
  const title = wine ? titleOf(wine) : first && orderedTitleOf(first);
  const more = order.items.length - 1;
  return (
    <li class="line">
      {first?.caseId ? (
        <OrderedCasePicture id={first.caseId} />
      ) : wine ? (
        <Label of={wine} />
      ) : (
        <span class="label-to-come" />
      )}
      <div>
        <a class="name" href={`/orders/${order.id}`}>
          {title ?? orderTexts.withdrawal.allBack}{" "}
          {more > 0 && orderTexts.orders.andMore({ count: more })}
        </a>
        <p class="soft">
          {day(order.placedAt)}, {messages.bottles({ count: bottlesOf({ lines }) })}
          {refunded > 0 &&
            `, ${orderTexts.order.unitsRefunded({ units: messages.bottles({ count: refunded }) })}`}
        </p>
      </div>
      <span>
        <OrderTotal of={order} />
      </span>
      <div class="row">
        <Badge order={order} />
        {order.lines.length > 0 && ["DELIVERED", "COLLECTED"].includes(order.status) && (
          <OrderAgain order={order} />
        )}
      </div>
    </li>
  );
}

const BADGES = {
  PENDING: "",
  BACKORDERED: "",
  NOTPAYED: "warning",
  PAYING: "",
  PREPARING: "success",
  SHIPPING: "success",
  DELIVERED: "success",
  READY: "success",
  COLLECTED: "success",
  STOCK_OUT: "danger",
  TIMEOUT: "ended",
  CANCELLED: "ended",
  PACKED: "success",
  ON_HOLD: "warning",
  WITHDRAWN: "ended",
  REFUNDED: "ended",
} satisfies Record<Order["displayStatus"], string>;

function Badge({ order }: { order: Order }) {
  const { displayStatus } = order;
  const seconds = useSecondsLeft(displayStatus === "NOTPAYED" ? order.paymentDueAt : undefined);
  const text = orderTexts.orders;

  return (
    <>
      <span class={`badge ${BADGES[displayStatus]}`}>
        <span>
          {seconds > 0
            ? text.timeLeft({
                time:
                  seconds >= 3600
                    ? duration(seconds)
                    : `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`,
              })
            : displayStatus === "BACKORDERED"
              ? text.onWaitlist({ position: order.position ?? 1 })
              : text.statuses[displayStatus]}
        </span>
      </span>
      {seconds > 0 && (
        <a class="button primary" href={`/orders/${order.id}`}>
          {order.offlinePayment ? orderTexts.methods.show : text.pay}
        </a>
      )}
    </>
  );
}
