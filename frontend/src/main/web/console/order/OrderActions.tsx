import { Fragment, type ComponentChildren } from "preact";
import type { Order, OrderStatus, Shipment, Withdrawal } from "../../common/api";
import { placeIn, recipientOf } from "../../common/address";
import { apiPath } from "../../common/apiPath";
import { ChangeAddress, hasOpenAddress } from "../../common/ChangeAddress";
import { Field, type Fields } from "../../common/Field";
import { localized } from "../../common/language";
import { hasEnded } from "../../common/orderFacts";
import { numbersOf } from "../../common/Parcels";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { Action, MoreActions } from "../Action";
import { CustomerMessage, Reason } from "../Board";
import { AddWines } from "../customer/PhoneOrder";
import { benchOf } from "../packing/orders";
import { has, mayCall } from "../staff";
import { useIsInquiry } from "./Disputes";
import { text } from "../text";
import { TextArea } from "../../common/TextArea";
import { instantOr, minuteOf } from "../timeInput";
import { CarrierField } from "./CarrierField";
import { DeliveryDateField } from "./DeliveryDateField";
import { PhoneOrderPaymentMethod } from "./PhoneOrderPaymentMethod";
import { canPostpone, Postpone } from "./Postponement";
import { RecordRefund, RecordMoney, Reinstate } from "./RecordMoney";
import { RefundForm } from "./RefundForm";
import { ReplacementForm } from "./Replacements";
import { canSwitchMethod, SwitchMethod } from "./SwitchMethod";
import { recordDelivery, takeStep, type Step } from "./takeStep";
import paths from "../paths.json";

export const GONE_OUT: OrderStatus[] = ["COLLECTED", "SHIPPING", "DELIVERED"];
export const PAID: OrderStatus[] = ["PREPARING", "READY", ...GONE_OUT];

type Props = {
  order: Order;
  withdrawals: Withdrawal[];
  reload: () => Promise<void>;
  /** Further entries of the menu. */
  children: ComponentChildren;
};

/** The actions that staff can take on an order once the saga has decided it. */
export function OrderActions({ order, withdrawals, reload, children }: Props) {
  const isInquiry = useIsInquiry(order);
  const post = async (...step: Step) => {
    await takeStep(order.id, ...step);
    await reload();
  };
  const ship = ({
    more,
    isShared,
    ...first
  }: Fields<"carrier" | "trackingNumber" | "more" | "isShared">) =>
    post("shipment", {
      ...first,
      rejectUsedNumbers: !isShared,
      moreTrackingNumbers: more.split("\n").filter((it) => it.trim()),
    });
  const undo = (step: Exclude<Step[0], "cancellation"> | "delivery") => async () => {
    await call("DELETE", apiPath(`/api/orders/{id}/${step}`, { id: order.id }));
    await reload();
  };
  const guestAddress = order.guestFulfilment?.address;
  const releaseHold = () =>
    call("POST", apiPath("/api/orders/{id}/clearance", { id: order.id })).then(reload);
  const giveMoreTime = async ({ until }: Record<string, string>) => {
    await call("PUT", apiPath("/api/orders/{id}/deadline", { id: order.id }), {
      body: { until: instantOr(dueAt, until!) },
    });
    await reload();
  };
  const dueAt =
    order.status === "READY"
      ? order.pickup?.collectBy
      : order.status === "NOTPAYED"
        ? order.paymentDueAt
        : undefined;
  const isPaid = order.status === "PREPARING";
  const offered = useLoaded(isPaid && !order.fulfilment ? "/api/fulfilment" : undefined).data;
  const mayFulfil = mayCall("POST /api/orders/{id}/shipment") && !order.hold;
  const isSent = order.fulfilment?.type === "DELIVERY";
  const isCollected = order.fulfilment?.type === "PICKUP";
  const next = mayFulfil ? nextStepOf(order) : undefined;
  const lacksMoney = !!order.offlinePayment?.missing;
  // An order of a release has no fulfilment yet, and a shop without stores can only ship it.
  const main =
    next === "makeReady" && offered?.pickup === false
      ? "ship"
      : (next ?? (lacksMoney ? "recordMoney" : undefined));
  const steps = {
    confirmContents: mayFulfil && order.contentsChangedAt && (
      <Action
        title={text.confirmContents}
        isMain={main === "confirmContents"}
        successMessage={text.saved}
        button={text.contentsAreRight}
        action={() => post("packing", {})}
      >
        <p>{text.contentsChanged}</p>
      </Action>
    ),
    makeReady: mayFulfil && order.status === "PREPARING" && !isSent && (
      <Action
        title={text.readyNow}
        isMain={main === "makeReady"}
        successMessage={text.saved}
        button={text.readyNow}
        action={({ storeId }) => post("readiness", { storeId })}
      >
        <StoreChoice of={order} />
        <p>{text.readyDetail}</p>
      </Action>
    ),
    handOver: mayFulfil && (order.status === "READY" || next === "handOver") && (
      <a class={main === "handOver" ? "button primary" : "button"} href={paths.pickup}>
        {text.handOver}
      </a>
    ),
    pack: mayFulfil && isPaid && isSent && !order.packedAt && !order.contentsChangedAt && (
      <Action
        title={text.pack}
        isMain={main === "pack"}
        successMessage={text.saved}
        button={text.packNow}
        action={() => post("packing", {})}
      >
        <p>{text.packDetail}</p>
      </Action>
    ),
    ship: mayFulfil && isPaid && !isCollected && (
      <Action
        title={text.ship}
        isMain={main === "ship"}
        successMessage={text.saved}
        button={text.shipNow}
        action={ship}
      >
        <ShipmentFields />
      </Action>
    ),
    deliver: mayCall("POST /api/orders/{id}/delivery") &&
      order.status === "SHIPPING" &&
      !order.refunded && (
        <Action
          title={text.deliverNow}
          isMain={main === "deliver"}
          successMessage={text.saved}
          button={text.deliverNow}
          action={({ deliveredOn }: Fields<"deliveredOn">) =>
            recordDelivery(order.id, deliveredOn).then(reload)
          }
        >
          <p>{text.deliverDetail}</p>
          <DeliveryDateField placedAt={order.placedAt} />
        </Action>
      ),
    recordMoney: order.offlinePayment && (
      <RecordMoney order={order} onChange={reload} isMain={main === "recordMoney"} />
    ),
  };
  return (
    <>
      {main && <Fragment key={main}>{steps[main]}</Fragment>}
      {(order.hold === "BLOCKED_MAILBOX" || order.hold === "REDIRECTED") &&
        !hasEnded(order) &&
        mayCall("POST /api/orders/{id}/clearance") && (
          <Action
            title={text.releaseHold}
            isMain
            successMessage={text.saved}
            button={text.releaseHold}
            action={releaseHold}
          >
            <p>
              {order.hold === "REDIRECTED" ? text.releaseRedirectedDetail : text.releaseHoldDetail}
            </p>
            {guestAddress && (
              <p>
                {text.guestAddress({
                  address: `${recipientOf(guestAddress)}, ${placeIn(guestAddress)}`,
                })}
              </p>
            )}
          </Action>
        )}
      <MoreActions>
        {main !== "confirmContents" && steps.confirmContents}
        {main !== "makeReady" && steps.makeReady}
        {main !== "handOver" && steps.handOver}
        {main !== "pack" && steps.pack}
        {main !== "ship" && steps.ship}
        {main !== "deliver" && steps.deliver}
        {mayFulfil && isPaid && (
          <a class="button" href={benchOf(order)}>
            {text.checkBottles}
          </a>
        )}
        {(isSent || (!isCollected && offered?.delivery)) && hasOpenAddress(order) && (
          <ChangeAddress order={order} reload={reload} isForStaff Form={Action} />
        )}
        {mayCall("PUT /api/orders/{id}/delivery-method") && canSwitchMethod(order) && (
          <SwitchMethod order={order} reload={reload} />
        )}
        {mayCall("PUT /api/orders/{id}/postponement") && canPostpone(order) && (
          <Postpone order={order} reload={reload} />
        )}
        {mayCall("POST /api/orders/{id}/additions") &&
          isPaid &&
          isSent &&
          !order.packedAt &&
          !order.replaces && <AddWines order={order} />}
        {mayCall("DELETE /api/orders/{id}/packing") && isPaid && order.sentToCellarAt && (
          <Action
            title={text.unpack}
            successMessage={text.saved}
            button={text.unpackNow}
            action={undo("packing")}
          >
            <p>{text.unpackDetail}</p>
          </Action>
        )}
        {mayCall("POST /api/orders/{id}/shipment") &&
          order.status === "SHIPPING" &&
          !order.refunded && (
            <Action
              title={text.correctShipment}
              successMessage={text.saved}
              button={text.saveShipment}
              action={ship}
            >
              <ShipmentFields of={order.shipment} />
            </Action>
          )}
        {mayCall("DELETE /api/orders/{id}/shipment") &&
          order.status === "SHIPPING" &&
          !order.refunded && (
            <Action
              title={text.undoShipment}
              successMessage={text.saved}
              button={text.undoShipmentNow}
              action={undo("shipment")}
            >
              <p>{text.undoShipmentDetail}</p>
            </Action>
          )}
        {mayCall("DELETE /api/orders/{id}/delivery") && order.status === "DELIVERED" && (
          <Action
            title={text.undoDelivery}
            successMessage={text.saved}
            button={text.undoDeliveryNow}
            action={undo("delivery")}
          >
            <p>{text.undoDeliveryDetail}</p>
          </Action>
        )}
        {mayCall("DELETE /api/orders/{id}/readiness") && order.status === "READY" && (
          <Action
            title={text.undoReadiness}
            successMessage={text.saved}
            button={text.undoReadinessNow}
            action={undo("readiness")}
          >
            <p>{text.undoReadinessDetail}</p>
          </Action>
        )}
        {order.hold === "WITHDRAWAL" && mayCall("POST /api/orders/{id}/clearance") && (
          <Action
            title={text.releaseWithdrawn}
            successMessage={text.saved}
            button={text.releaseHold}
            action={releaseHold}
          >
            <p>{text.releaseWithdrawnDetail}</p>
          </Action>
        )}
        {main !== "recordMoney" && steps.recordMoney}
        <RecordRefund order={order} onChange={reload} />
        <Reinstate order={order} onChange={reload} />
        {has("SUPPORT") && order.status === "NOTPAYED" && order.fulfilment && (
          <PhoneOrderPaymentMethod order={order} reload={reload} />
        )}
        {mayCall("POST /api/orders/{id}/refunds") &&
          PAID.includes(order.status) &&
          (order.hold !== "DISPUTE" || isInquiry) &&
          order.hold !== "IN_DOUBT" && (
            <RefundForm order={order} withdrawals={withdrawals} reload={reload} />
          )}
        {mayCall("POST /api/orders/{id}/replacements") &&
          GONE_OUT.includes(order.status) &&
          !order.hold &&
          !order.refunded && <ReplacementForm order={order} reload={reload} />}
        {dueAt && (
          <Action
            title={order.status === "READY" ? text.moreTimeToCollect : text.moreTimeToPay}
            button={text.saveDeadline}
            successMessage={text.saved}
            action={giveMoreTime}
          >
            <Field
              name="until"
              type="datetime-local"
              label={text.newDeadline}
              min={minuteOf(dueAt)}
              defaultValue={minuteOf(dueAt)}
              required
            />
          </Action>
        )}
        {has("SUPPORT") && ["NOTPAYED", "PREPARING", "READY"].includes(order.status) && (
          <Action
            title={text.cancelOrder}
            successMessage={text.saved}
            button={text.doActions.CANCEL}
            isDangerous
            action={({ reason, message }) => post("cancellation", { reason, message })}
          >
            <p>{order.status === "NOTPAYED" ? text.cancelUnpaid : text.cancelPaid}</p>
            <Reason hint={text.customerRecord.noteHint} />
            <CustomerMessage />
          </Action>
        )}
        {children}
      </MoreActions>
    </>
  );
}

/** The step that takes an order towards its customer, which is the main action of its page. */
function nextStepOf({ status, fulfilment, packedAt, contentsChangedAt, offlinePayment }: Order) {
  if (contentsChangedAt) return "confirmContents";
  if (status === "READY") return "handOver";
  if (status === "NOTPAYED" && offlinePayment?.method === "AT_PICKUP") return "handOver";
  if (status === "SHIPPING") return "deliver";
  if (status !== "PREPARING") return undefined;
  if (fulfilment?.type !== "DELIVERY") return "makeReady";
  return packedAt ? "ship" : "pack";
}

function ShipmentFields({ of: shipment }: { of?: Shipment | undefined }) {
  const [first, ...more] = shipment ? numbersOf(shipment) : [];
  return (
    <>
      <CarrierField value={shipment?.carrier} />
      <Field name="trackingNumber" label={text.trackingNumber} defaultValue={first} required />
      <TextArea
        name="more"
        label={text.moreParcels}
        hint={text.oneEachLine}
        rows={2}
        defaultValue={more.join("\n")}
      />
      <label class="check">
        <input type="checkbox" name="isShared" />
        <span>{text.numberIsShared}</span>
      </label>
    </>
  );
}

/**
 * Chooses the store in which the order is ready. The default is the customer's choice, which orders
 * of releases do not have.
 */
function StoreChoice({ of: order }: { of: Order }) {
  const stores = useLoaded(apiPath("/api/stores", { all: true })).data;
  if (!stores) return null;
  return (
    <div class="field">
      <label for="storeId">{text.store}</label>
      <select class="input" id="storeId" name="storeId">
        {stores
          .filter((it) => !it.removed)
          .map(({ id, name }) => (
            <option value={id} selected={id === order.fulfilment?.storeId}>
              {localized(name)}
            </option>
          ))}
      </select>
    </div>
  );
}
