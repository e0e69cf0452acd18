import { apiPath } from "../../common/apiPath";
import { orderTexts } from "../../messages/later";
import type { Order, OrderLine, Withdrawals } from "../../common/api";
import { now } from "../../common/clock";
import { longDay, money } from "../../common/format";
import { call } from "../../common/session";
import { useLoaded, type Loaded } from "../../common/useLoaded";
import { orderedTitleOf } from "../../common/wineTexts";
import { GiveUpButton } from "./GiveUpButton";

/** Loads the returns of an order. Nothing is loaded before the wine has left the shop. */
export const useWithdrawals = ({ id, status }: Order) =>
  useLoaded(
    ["SHIPPING", "DELIVERED", "COLLECTED"].includes(status)
      ? apiPath("/api/orders/{id}/withdrawals", { id })
      : undefined,
  );

type Props = { order: Order; line: OrderLine; of: Loaded<Withdrawals> };

/** Offers to return bottles of a line, or shows the status of a return. */
export function GiveBack({ order, line, of }: Props) {
  const text = orderTexts.withdrawal;
  const requested = of.data?.withdrawals.filter(
    ({ productId, status }) => productId === line.productId && status === "REQUESTED",
  );
  if (!requested) return null;

  const left = line.quantity - requested.reduce((sum, { quantity }) => sum + quantity, 0);
  // There is no deadline until the delivery has been recorded.
  const until = of.data?.until;
  const isInTime = !until || now() < Date.parse(until);
  return (
    <>
      {requested.map(({ id, quantity }) => (
        <div class="notice stack" key={id}>
          <p>{text.requested({ count: quantity, pack: line.packSize ?? 1 })}</p>
          <button
            class="link"
            type="button"
            onClick={() =>
              void call("DELETE", apiPath("/api/withdrawals/{id}", { id })).then(of.reload)
            }
          >
            {text.keep}
          </button>
        </div>
      ))}

      {isInTime && !order.refunded && !order.replaces && left > 0 && (
        <GiveUpButton
          order={order}
          line={line}
          max={left}
          initial={left}
          label={text.button}
          title={text.title({ wine: orderedTitleOf(line) })}
          keep={text.keep}
          action={async (body) => {
            await call("POST", apiPath("/api/orders/{id}/withdrawals", { id: order.id }), { body });
            await of.reload();
          }}
        >
          {({ refund }) => (
            <>
              <p>{text.detail({ refund: money(refund) })}</p>
              {until && <p>{text.until({ day: longDay(Date.parse(until) - 1) })}</p>}
            </>
          )}
        </GiveUpButton>
      )}
    </>
  );
}
