import { Fragment, type ComponentChildren } from "preact";
import { ReleaseHold } from "./ReleaseHold";
import { obstacleTo, OrReason } from "./OrReason";
import { can } from "../../common/actions";
import type { Order, Shipment, Withdrawal } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ChangeAddress } from "../../common/ChangeAddress";
import { Field, type Fields } from "../../common/Field";
import { localized } from "../../common/language";
import { hasEnded, isUnpaid } from "../../common/orderFacts";
import { numbersOf } from "../../common/Parcels";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { Action, MoreActions } from "../Action";
import { CustomerMessage, Reason } from "../Board";
import { AddWines } from "../customer/PhoneOrder";
import { benchOf, isForBench } from "../packing/orders";
import { text } from "../text";
import { TextArea } from "../../common/TextArea";
import { instantOr, minuteOf } from "../timeInput";
import { CarrierField } from "./CarrierField";
import { DeliveryDateField } from "./DeliveryDateField";
import { PhoneOrderPaymentMethod } from "./PhoneOrderPaymentMethod";
import { Postpone } from "./Postponement";
import { RecordRefund, RecordMoney, Reinstate } from "./RecordMoney";
import { RefundForm } from "./RefundForm";
import { ReplacementForm } from "./Replacements";
import { SwitchMethod } from "./SwitchMethod";
import { recordDelivery, takeStep, type Step } from "./takeStep";
import paths from "../paths.json";

type Props = {
  order: Order;
  withdrawals: Withdrawal[];
  reload: () => Promise<void>;
  /** Further entries of the menu. */
  children: ComponentChildren;
};

/** The actions that the order offers to this member of staff. */
export function OrderActions({ order, withdrawals, reload, children }: Props) {
  const { actions } = order;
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

  const giveMoreTime = async ({ until }: Record<string, string>) => {
    await call("PUT", apiPath("/api/orders/{id}/deadline", { id: order.id }), {
      body: { until: instantOr(dueAt, until!) },
    });
    await reload();
  };
  const dueAt = order.pickup?.collectBy ?? order.paymentDueAt;
  const main = mainStepOf(order);
  const steps: Record<MainStep, ComponentChildren> = {
    pack: can(actions.pack) && (
      <Action
        title={order.contentsChangedAt ? text.confirmContents : text.pack}
        isMain={main === "pack"}
        successMessage={text.saved}
        button={order.contentsChangedAt ? text.contentsAreRight : text.packNow}
        action={() => post("packing", {})}
      >
        <p>{order.contentsChangedAt ? text.contentsChanged : text.packDetail}</p>
      </Action>
    ),
    makeReady: (
      <OrReason
        action={actions.makeReady}
        title={text.readyNow}
        reason={obstacleTo(actions.makeReady)}
        isMain={main === "makeReady"}
      >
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
      </OrReason>
    ),
    handOver: (
      <OrReason
        action={actions.handOver}
        title={text.handOver}
        reason={obstacleTo(actions.handOver)}
        isMain={main === "handOver"}
      >
        <a class={main === "handOver" ? "button primary" : "button"} href={paths.pickup}>
          {text.handOver}
        </a>
      </OrReason>
    ),
    ship: (
      <OrReason
        action={actions.ship}
        title={text.ship}
        reason={obstacleTo(actions.ship)}
        isMain={main === "ship"}
      >
        <Action
          title={order.shipment ? text.correctShipment : text.ship}
          isMain={main === "ship"}
          successMessage={text.saved}
          button={order.shipment ? text.saveShipment : text.shipNow}
          action={ship}
        >
          <ShipmentFields of={order.shipment} />
        </Action>
      </OrReason>
    ),
    deliver: can(actions.deliver) && (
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
    releaseHold: can(actions.releaseHold) && (
      <ReleaseHold order={order} reload={reload} isMain={main === "releaseHold"} />
    ),
    recordMoney: <RecordMoney order={order} onChange={reload} isMain={main === "recordMoney"} />,
  };
  const corrections = [
    [actions.unpack, "packing", text.unpack, text.unpackNow, text.unpackDetail],
    [
      actions.undoShipment,
      "shipment",
      text.undoShipment,
      text.undoShipmentNow,
      text.undoShipmentDetail,
    ],
    [
      actions.undoDelivery,
      "delivery",
      text.undoDelivery,
      text.undoDeliveryNow,
      text.undoDeliveryDetail,
    ],
    [
      actions.undoReadiness,
      "readiness",
      text.undoReadiness,
      text.undoReadinessNow,
      text.undoReadinessDetail,
    ],
  ] as const;
  return (
    <>
      {main && <Fragment key={main}>{steps[main]}</Fragment>}
      <MoreActions>
        {MAIN_STEPS.map((step) => step !== main && <Fragment key={step}>{steps[step]}</Fragment>)}
        {isForBench(order) && (
          <a class="button" href={benchOf(order)}>
            {text.checkBottles}
          </a>
        )}
        {can(actions.changeAddress) && (
          <ChangeAddress order={order} reload={reload} isForStaff Form={Action} />
        )}
        <SwitchMethod order={order} reload={reload} />
        {can(actions.postpone) && <Postpone order={order} reload={reload} />}
        <AddWines order={order} />
        {corrections.map(
          ([action, step, title, button, detail]) =>
            can(action) && (
              <Action
                key={step}
                title={title}
                successMessage={text.saved}
                button={button}
                action={undo(step)}
              >
                <p>{detail}</p>
              </Action>
            ),
        )}
        <RecordRefund order={order} onChange={reload} />
        <Reinstate order={order} onChange={reload} />
        {can(actions.choosePaymentMethod) && order.fulfilment && (
          <PhoneOrderPaymentMethod order={order} reload={reload} />
        )}
        {can(actions.refund) && (
          <RefundForm order={order} withdrawals={withdrawals} reload={reload} />
        )}
        {can(actions.replace) && <ReplacementForm order={order} reload={reload} />}
        {can(actions.extendDeadline) && dueAt && (
          <Action
            title={order.pickup ? text.moreTimeToCollect : text.moreTimeToPay}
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
        {can(actions.cancel) && (
          <Action
            title={text.cancelOrder}
            successMessage={text.saved}
            button={text.doActions.CANCEL}
            isDangerous
            action={({ reason, message }) => post("cancellation", { reason, message })}
          >
            <p>{isUnpaid(order) ? text.cancelUnpaid : text.cancelPaid}</p>
            <Reason hint={text.customerRecord.noteHint} />
            <CustomerMessage />
          </Action>
        )}
        {children}
      </MoreActions>
    </>
  );
}

/** The steps that take an order towards its customer, the most urgent first. */
const MAIN_STEPS = [
  "releaseHold",
  "pack",
  "handOver",
  "makeReady",
  "deliver",
  "ship",
  "recordMoney",
] as const;

type MainStep = (typeof MAIN_STEPS)[number];

/** Returns the page's main action. Some allowed ones are rarely right, and stay in the menu. */
function mainStepOf(order: Order) {
  const isUnusual: Partial<Record<MainStep, unknown>> = {
    releaseHold: order.hold === "WITHDRAWAL" || order.hold === "REVIEW" || hasEnded(order),
    deliver: order.refunded,
    ship: order.shipment,
    recordMoney: !order.offlinePayment?.missing,
  };
  return MAIN_STEPS.find(
    (step) => !isUnusual[step] && (can(order.actions[step]) || obstacleTo(order.actions[step])),
  );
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
