import { useEffect, useRef, useState } from "preact/hooks";
import { obstacleTo } from "./OrReason";
import { can, isBlockedBy } from "../../common/actions";
import type { Order, Store } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { deadline, money } from "../../common/format";
import { localized } from "../../common/language";
import { retryWhileUnavailable } from "../../common/postOnce";
import { call, get, RejectedError } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { Board } from "../Board";
import { CustomerName } from "../customer/CustomerName";
import { newId } from "../newId";
import { Recipient } from "../packing/Recipient";
import { Rows, type Column } from "../Rows";
import { Section } from "../Section";
import { text } from "../text";
import { storeOf } from "./Destination";
import { MeansChoice, type Means } from "./MeansChoice";
import { column } from "./moneyColumns";
import { OfflinePaymentRows } from "./OfflinePaymentRows";
import { OrderLink, winesOf } from "./OrdersPage";

/** There is no code if the customer has only an identity document. */
type Found = { code?: string; orders: Order[] };

/** Staff find an order by the code that its customer shows, take what is unpaid, and hand it over. */
export function PickupPage() {
  const [found, setFound] = useState<Found>();
  const { isBusy, problem, run } = useAction();
  const stores = useLoaded(apiPath("/api/stores", { all: true })).data;
  const find = (event: SubmitEvent) => {
    const code = fieldsOf(event)["code"]!;
    const form = event.currentTarget as HTMLFormElement;
    void run(async () => {
      setFound(undefined);
      const path = apiPath("/api/pickups", { code });
      const orders = await get(path);
      setFound({ code, orders });
      // The field is emptied for the next customer.
      if (orders.length > 0) form.reset();
    });
  };
  const withoutCodeColumn: Column<Order> = {
    title: text.action,
    cell: (order) => (
      <button class="button" type="button" onClick={() => setFound({ orders: [order] })}>
        {text.withoutCode}
      </button>
    ),
    isAmount: true,
  };
  const storeColumn: Column<Order> = {
    title: text.store,
    cell: (order) => {
      const store = storeOf(order, stores);
      return store && localized(store.name);
    },
  };
  return (
    <Board title={text.areas.pickup}>
      <form class="row" onSubmit={find}>
        <Field
          name="code"
          label={text.pickupCode}
          inputmode="numeric"
          autocomplete="off"
          maxLength={20}
          required
        />
        <button class="button primary" aria-disabled={isBusy}>
          {text.find}
        </button>
        <Failure of={problem} />
      </form>
      <p role="status">{found?.orders.length === 0 && text.noneUnderCode}</p>
      {found?.orders.map((order) => (
        <HandOver key={order.id} order={order} code={found.code} stores={stores} />
      ))}
      <Rows
        title={text.awaitingPickup}
        path={apiPath("/api/orders", { scope: "all", status: "READY", size: 25 })}
        idOf={({ id }) => id}
        columns={[
          { title: text.customer, cell: ({ customerId }) => <CustomerName id={customerId} /> },
          storeColumn,
          { title: text.wine, cell: winesOf },
          { title: text.order, cell: ({ id }) => <OrderLink id={id} /> },
          {
            title: text.collectBy,
            cell: ({ pickup }) => pickup && deadline(pickup.collectBy),
            isAmount: true,
          },
          withoutCodeColumn,
        ]}
        none={text.noPickups}
        isPaged
      />
      <OfflinePaymentRows
        title={text.offline.awaitedAtPickup}
        filter={{ state: "AWAITED", method: "AT_PICKUP" }}
        columns={[
          column.customer,
          storeColumn,
          { title: text.wine, cell: winesOf },
          column.order,
          column.deadline,
          column.missing,
          withoutCodeColumn,
        ]}
      />
    </Board>
  );
}

type HandOverProps = { order: Order; code: string | undefined; stores: Store[] | undefined };

function HandOver({ order: found, code, stores }: HandOverProps) {
  const [order, setOrder] = useState(found);
  // The id stays until the money is recorded, so that a retried request counts once.
  const [entryId] = useState(newId);
  const form = useRef<HTMLFormElement>(null);
  // Without a code, the order was chosen further down the page.
  useEffect(() => void (code || form.current?.focus()), []);
  const { id } = order;
  const amount = order.offlinePayment?.missing ?? 0;
  const step = order.actions.handOver;
  const needsCheck = isBlockedBy(step, "CONTENTS_CHANGED");
  const [isDone, setDone] = useState(false);
  const { isBusy, problem, run } = useAction();
  const customer = useLoaded(
    order.customerId && apiPath("/api/users/{id}", { id: order.customerId }),
  ).data;
  const handOver = (event: SubmitEvent) => {
    const means = fieldsOf<"means">(event).means as Means;
    const body = {
      ...(code ? { code } : { withoutCode: true }),
      identityChecked: true,
      ...(amount > 0 && { payment: { id: entryId, means, amount } }),
    };
    const collect = () => call("POST", apiPath("/api/orders/{id}/collection", { id }), { body });
    void run(async () => {
      if (needsCheck) await call("POST", apiPath("/api/orders/{id}/packing", { id }));
      try {
        // After a payment, the shop may need a moment to confirm the bottles.
        await (amount > 0 ? retryWhileUnavailable(collect) : collect());
      } catch (error) {
        if (!(error instanceof RejectedError)) throw error;
        const present = await get(apiPath("/api/orders/{id}", { id }));
        // A retried request is rejected if the first one has succeeded and its response was lost.
        const hasOwnEntry = present.offlinePayment?.entries?.some((it) => it.id === entryId);
        if (present.status !== "COLLECTED" || !hasOwnEntry) {
          // The amount may have changed since the order was found.
          setOrder(present);
          throw error;
        }
      }
      setDone(true);
    });
  };
  return (
    <Section title={winesOf(order)} span={6} aside={<OrderLink id={order.id} />}>
      <Recipient order={order} customer={customer?.name} stores={stores} />
      {isDone ? (
        <p class="notice success" role="status">
          {amount > 0 && text.offline.taken({ amount: money(amount) })} {text.handedOver}
        </p>
      ) : (
        <form class="stack" ref={form} tabIndex={-1} onSubmit={handOver}>
          {!can(step) && !needsCheck && !problem && (
            <p class="notice danger">
              {order.hold
                ? text.holdReasons[order.hold]
                : (obstacleTo(step) ?? text.offline.keepWine)}
            </p>
          )}
          {!code && <p class="notice warning">{text.withoutCodeDetail}</p>}
          {amount > 0 && (
            <>
              <p class="notice warning">
                <strong>{text.offline.take({ amount: money(amount) })}</strong>
              </p>
              <MeansChoice />
            </>
          )}
          {needsCheck && (
            <>
              <p class="notice warning">{text.contentsChanged}</p>
              <label class="check">
                <input type="checkbox" required />
                <span>{text.contentsAreRight}</span>
              </label>
            </>
          )}
          <label class="check">
            <input type="checkbox" required />
            <span>{text.identityChecked({ name: customer?.name ?? text.formerCustomerName })}</span>
          </label>
          <Failure of={problem} />
          {problem && order.offlinePayment && (
            <p>
              <strong>{text.offline.keepWine}</strong>
            </p>
          )}
          <button class="button primary" aria-disabled={isBusy}>
            {amount > 0 ? text.offline.payAndHandOver : text.handOverNow}
          </button>
        </form>
      )}
    </Section>
  );
}
