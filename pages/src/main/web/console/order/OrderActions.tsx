import { useState } from "preact/hooks";
import type { FulfilmentTypes, Order, OrderStatus, Shipment, Store } from "../../common/api";
import { Change } from "../../common/Change";
import { ChangeAddress, hasOpenAddress } from "../../common/ChangeAddress";
import { Field } from "../../common/Field";
import { language } from "../../common/language";
import { numbersOf } from "../../common/Parcels";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { benchOf } from "../packing/orders";
import paths from "../paths.json";
import { has } from "../staff";
import { text } from "../text";
import { CarrierField } from "./CarrierField";
import { RefundForm } from "./Refunds";
import { CustomerMessage, Reason } from "../Board";

const PAID: OrderStatus[] = ["PREPARING", "READY", "COLLECTED", "SHIPPING", "DELIVERED"];

/** Actions for an order after the saga's decision. */
export function OrderActions({ order, reload }: { order: Order; reload: () => Promise<void> }) {
  // Most forms are gone once they were sent, so they cannot say it themselves.
  const [isSaved, setSaved] = useState(false);
  const post = (action: string) => async (body: unknown) => {
    setSaved(false);
    await call("POST", `/api/orders/${order.id}/${action}`, { body });
    await reload();
    setSaved(true);
  };
  const ship = ({ more, ...first }: Record<string, string>) =>
    post("shipment")({
      ...first,
      moreTrackingNumbers: more!.split("\n").filter((it) => it.trim()),
    });
  const unpack = async () => {
    await call("DELETE", `/api/orders/${order.id}/packing`);
    await reload();
  };
  const isPaid = order.status === "PREPARING";
  const offered = useLoaded<FulfilmentTypes>(
    isPaid && !order.fulfilment ? "/api/fulfilment" : undefined,
  ).data;
  const mayGiveOut = has("CELLAR") && !order.hold;
  const isSent = order.fulfilment?.type === "DELIVERY";
  const isCollected = order.fulfilment?.type === "PICKUP";
  return (
    <>
      {mayGiveOut && isPaid && (
        <a class="button" href={benchOf(order)}>
          {text.checkBottles}
        </a>
      )}
      <p role="status">{isSaved && text.saved}</p>
      {mayGiveOut && order.status === "PREPARING" && !isSent && (
        <Change title={text.makeReady} button={text.readyNow} action={post("readiness")}>
          <StoreChoice of={order} />
          <p>{text.readyDetail}</p>
        </Change>
      )}
      {mayGiveOut && order.status === "READY" && (
        <a class="button" href={paths.pickup}>
          {text.handOver}
        </a>
      )}
      {(isSent || (!isCollected && offered?.delivery)) && hasOpenAddress(order) && (
        <ChangeAddress order={order} reload={reload} isForStaff />
      )}
      {mayGiveOut && isPaid && isSent && !order.packedAt && (
        <Change title={text.pack} button={text.packNow} action={post("packing")}>
          <p>{text.packDetail}</p>
        </Change>
      )}
      {has("CELLAR") && isPaid && order.packedAt && (
        <Change title={text.unpack} button={text.unpackNow} action={unpack}>
          <p>{text.unpackDetail}</p>
        </Change>
      )}
      {mayGiveOut && isPaid && !isCollected && (
        <Change title={text.ship} button={text.shipNow} action={ship}>
          <ShipmentFields />
        </Change>
      )}
      {has("CELLAR") && order.status === "SHIPPING" && !order.refunded && (
        <Change title={text.correctShipment} button={text.saveShipment} action={ship}>
          <ShipmentFields of={order.shipment} />
        </Change>
      )}
      {has("CELLAR") && order.status === "SHIPPING" && !order.refunded && (
        <Change title={text.deliver} button={text.deliverNow} action={post("delivery")}>
          <p>{text.deliverDetail}</p>
        </Change>
      )}
      {has("SUPPORT") && PAID.includes(order.status) && order.hold !== "DISPUTE" && (
        <RefundForm order={order} reload={reload} />
      )}
      {has("SUPPORT") && ["NOTPAYED", "PREPARING", "READY"].includes(order.status) && (
        <Change
          title={text.cancelOrder}
          button={text.doActions.CANCEL}
          isDangerous
          action={post("cancellation")}
        >
          <p>{order.status === "NOTPAYED" ? text.cancelUnpaid : text.cancelPaid}</p>
          <Reason />
          <CustomerMessage />
        </Change>
      )}
    </>
  );
}

function ShipmentFields({ of: shipment }: { of?: Shipment | undefined }) {
  const [first, ...more] = shipment ? numbersOf(shipment) : [];
  return (
    <>
      <CarrierField value={shipment?.carrier} />
      <Field name="trackingNumber" label={text.trackingNumber} defaultValue={first} required />
      <div class="field">
        <label for="more">{text.moreParcels}</label>
        <textarea
          class="input"
          id="more"
          name="more"
          rows={2}
          aria-describedby="more-hint"
          defaultValue={more.join("\n")}
        />
        <p class="hint" id="more-hint">
          {text.oneEachLine}
        </p>
      </div>
    </>
  );
}

/** The store where the order is ready: the customer's choice, unless staff choose another. Orders of
 * releases have none. */
function StoreChoice({ of: order }: { of: Order }) {
  const stores = useLoaded<Store[]>("/api/stores").data;
  if (!stores) return null;
  return (
    <div class="field">
      <label for="storeId">{text.store}</label>
      <select class="input" id="storeId" name="storeId">
        {stores.map(({ id, name }) => (
          <option value={id} selected={id === order.fulfilment?.storeId}>
            {name[language]}
          </option>
        ))}
      </select>
    </div>
  );
}
