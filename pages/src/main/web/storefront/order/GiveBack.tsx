import { messages } from "../../messages";
import { orderTexts } from "../../messages/orders";
import type { Order, OrderLine, Withdrawals } from "../../common/api";
import { now } from "../../common/clock";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field } from "../../common/Field";
import { longDay, money } from "../../common/format";
import { call } from "../../common/session";
import { useLoaded, type Loaded } from "../../common/useLoaded";

/** What the customer gives back; nothing before the wine has left the shop. */
export const useWithdrawals = ({ id, status }: Order) =>
  useLoaded<Withdrawals>(
    ["SHIPPING", "DELIVERED", "COLLECTED"].includes(status)
      ? `/api/orders/${id}/withdrawals`
      : undefined,
  );

type Props = { order: Order; line: OrderLine; of: Loaded<Withdrawals> };

/** Offers to give bottles of a line back, or tells how that goes on. */
export function GiveBack({ order, line, of }: Props) {
  const text = orderTexts.withdrawal;
  const requested = of.data?.withdrawals.filter(
    ({ productId, status }) => productId === line.productId && status === "REQUESTED",
  );
  if (!requested) return null;

  const path = "/api/withdrawals";
  const left = line.quantity - requested.reduce((sum, { quantity }) => sum + quantity, 0);
  // There is no deadline before the receipt is recorded.
  const until = of.data?.until;
  const isInTime = !until || now() < Date.parse(until);
  return (
    <>
      {requested.map(({ id, quantity }) => (
        <div class="notice stack" key={id}>
          <p>{text.requested(quantity)}</p>
          <button
            class="link"
            type="button"
            onClick={() => void call("DELETE", `${path}/${id}`).then(of.reload)}
          >
            {text.keep}
          </button>
        </div>
      ))}
      {isInTime && !order.refunded && left > 0 && (
        <ConfirmButton
          label={text.button}
          title={text.title(line.name ?? "")}
          keep={text.keep}
          action={async ({ quantity }) => {
            const body = { productId: line.productId, quantity: Number(quantity) };
            await call("POST", `/api/orders/${order.id}/withdrawals`, { body });
            await of.reload();
          }}
        >
          <p>{text.detail(money(Math.floor((line.amount - line.discount) / line.quantity)))}</p>
          {until && <p>{text.until(longDay(Date.parse(until) - 1))}</p>}
          <Field
            name="quantity"
            label={messages.wine.quantity}
            type="number"
            min={1}
            max={left}
            defaultValue={String(left)}
            required
          />
        </ConfirmButton>
      )}
    </>
  );
}
