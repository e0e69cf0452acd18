import { useState } from "preact/hooks";
import type { Order, Store } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { deadline } from "../../common/format";
import { localized } from "../../common/language";
import { call, get } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { Board } from "../Board";
import { CustomerName } from "../customer/CustomerName";
import { Recipient } from "../packing/Recipient";
import { Rows } from "../Rows";
import { Section } from "../Section";
import { text } from "../text";
import { storeOf } from "./Destination";
import { OrderLink, winesOf } from "./OrdersPage";

type Found = { code: string; orders: Order[] };

/** Staff find an order by the code that its customer shows, and hand it over. */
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
          {
            title: text.store,
            cell: (order) => {
              const store = storeOf(order, stores);
              return store && localized(store.name);
            },
          },
          { title: text.wine, cell: winesOf },
          { title: text.order, cell: ({ id }) => <OrderLink id={id} /> },
          {
            title: text.collectBy,
            cell: ({ pickup }) => pickup && deadline(pickup.collectBy),
            isAmount: true,
          },
        ]}
        none={text.noPickups}
        isPaged
      />
    </Board>
  );
}

type HandOverProps = { order: Order; code: string; stores: Store[] | undefined };

function HandOver({ order, code, stores }: HandOverProps) {
  const [isDone, setDone] = useState(false);
  const { isBusy, problem, run } = useAction();
  const customer = useLoaded(
    order.customerId && apiPath("/api/users/{id}", { id: order.customerId }),
  ).data;
  const handOver = (event: SubmitEvent) => {
    event.preventDefault();
    void run(async () => {
      if (order.contentsChangedAt)
        await call("POST", apiPath("/api/orders/{id}/packing", { id: order.id }));
      const body = { code, identityChecked: true };
      await call("POST", apiPath("/api/orders/{id}/collection", { id: order.id }), { body });
      setDone(true);
    });
  };
  return (
    <Section title={winesOf(order)} span={6} aside={<OrderLink id={order.id} />}>
      <Recipient order={order} customer={customer?.name} stores={stores} />
      {isDone ? (
        <p class="notice success" role="status">
          {text.handedOver}
        </p>
      ) : (
        <form class="stack" onSubmit={handOver}>
          {order.contentsChangedAt && (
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
          <button class="button primary" aria-disabled={isBusy}>
            {text.handOverNow}
          </button>
        </form>
      )}
    </Section>
  );
}
