import { money } from "../../common/format";
import { orderTexts } from "../../messages/later";
import { Page } from "../../common/Page";
import { Unloaded } from "../Unloaded";
import { OrderStatus } from "./OrderStatus";
import { OrderSummary } from "./OrderSummary";
import { Timeline } from "./Timeline";
import { useOrder } from "./useOrder";
import { numberOf } from "./facts";

/** An order with its status, its lines and its timeline. */
export function OrderPage({ id }: { id: string }) {
  const { loaded, entries, refunds, reload } = useOrder(id);
  const order = loaded.data;
  if (!order) return <Unloaded loaded={loaded} />;
  const text = orderTexts.order;
  return (
    <Page title={text.title({ id: numberOf(order) })} class="order">
      <h1>{text.title({ id: numberOf(order) })}</h1>
      <div class="stack wider">
        <OrderStatus order={order} entries={entries} refunds={refunds} reload={reload} />
        {refunds.map(
          ({ id, state, amount, settlement, message }) =>
            (state !== "REFUNDED" || message) && (
              <p key={id} class="notice">
                {state === "REFUNDED"
                  ? orderTexts.timeline.refunded({ amount: money(amount) })
                  : text.refunds[state]({ amount: money(amount) })}{" "}
                {settlement} {message}
              </p>
            ),
        )}
        <Timeline order={order} entries={entries} />
      </div>
      <OrderSummary order={order} reload={reload} />
    </Page>
  );
}
