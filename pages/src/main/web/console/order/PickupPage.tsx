import { useState } from "preact/hooks";
import type { Order } from "../../common/api";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import type { Member } from "../../common/member";
import { call, get } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { Board } from "../Board";
import { Section } from "../Section";
import { text } from "../text";
import { OrderLink, winesOf } from "./OrdersPage";

type Found = { code: string; orders: Order[] };

/** Where staff hand orders over: each is found by the code that its customer shows. */
export function PickupPage() {
  const [found, setFound] = useState<Found>();
  const { isBusy, problem, run } = useAction();
  const find = (event: SubmitEvent) => {
    const code = fieldsOf(event)["code"]!;
    const form = event.currentTarget as HTMLFormElement;
    void run(async () => {
      setFound(undefined);
      const path = `/api/pickups?${new URLSearchParams({ code })}`;
      const orders = await get<Order[]>(path);
      setFound({ code, orders });
      // Ready for the next customer.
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
        <HandOver key={order.id} order={order} code={found.code} />
      ))}
    </Board>
  );
}

function HandOver({ order, code }: { order: Order; code: string }) {
  const [isDone, setDone] = useState(false);
  const { isBusy, problem, run } = useAction();
  const customer = useLoaded<Member>(`/api/users/${order.customerId}`).data;
  const handOver = (event: SubmitEvent) => {
    event.preventDefault();
    void run(async () => {
      const body = { code, identityChecked: true };
      await call("POST", `/api/orders/${order.id}/collection`, { body });
      setDone(true);
    });
  };
  return (
    <Section title={winesOf(order)} span={6} aside={<OrderLink id={order.id} />}>
      {isDone ? (
        <p class="notice success" role="status">
          {text.handedOver}
        </p>
      ) : (
        <form class="stack" onSubmit={handOver}>
          <label class="check">
            <input type="checkbox" required />
            <span>{text.identityChecked(customer?.name)}</span>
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
