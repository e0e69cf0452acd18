import { useEffect, useState } from "preact/hooks";
import { applies, can } from "../../common/actions";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import type { Order, OrderLine, Quote, WithdrawalReason, Withdrawals } from "../../common/api";
import { now } from "../../common/clock";
import { Failure } from "../../common/Failure";
import { longDay, money } from "../../common/format";
import { singlesOf } from "../../common/orderItems";
import { WithdrawalReasonField } from "../../common/WithdrawalReasonField";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded, type Loaded } from "../../common/useLoaded";
import { refundsNothing } from "../../common/useQuote";
import { orderedTitleOf } from "../../common/wineTexts";
import type { OrderProps } from "./OrderProps";
import { ReduceLineButton } from "./ReduceLineButton";

/** Loads the returns of an order, unless its customer can simply cancel it. */
export function useWithdrawals({ id, actions, boxId, hold, updatedAt }: Order) {
  const isNeeded =
    applies(actions.withdraw) && (!can(actions.cancel) || !!boxId || hold === "WITHDRAWAL");
  const loaded = useLoaded(isNeeded ? apiPath("/api/orders/{id}/withdrawals", { id }) : undefined);
  // Staff may decide on a request while the page is open.
  useEffect(() => void (isNeeded && loaded.reload()), [updatedAt]);
  return isNeeded ? loaded : { ...loaded, data: undefined };
}

type Props = OrderProps & { line: OrderLine; of: Loaded<Withdrawals> };

/** Offers to return bottles of a line, or shows the status of a return. */
export function LineWithdrawal({ order, reload, line, of }: Props) {
  const text = orderTexts.withdrawal;
  const [reason, setReason] = useState<WithdrawalReason>("CHANGED_MIND");
  const cancellation = useAction();
  const inShop = isInShop(order);
  if (!of.data) return null;

  const requested = requestedOf(line, of.data);
  const left = returnableUnits(order, line, of.data);
  const cancelWithdrawal = (id: string) =>
    call("DELETE", apiPath("/api/withdrawals/{id}", { id })).then(async () => {
      await Promise.all([of.reload(), reload()]);
    });
  return (
    <>
      {requested.map(({ id, quantity, reason: stated, late }) => (
        <div class="notice stack" key={id}>
          <p>
            {inShop || late
              ? text.recorded({
                  units: messages.units({ count: quantity, pack: line.packSize ?? 1 }),
                })
              : text.requested({ count: quantity, pack: line.packSize ?? 1 })}
          </p>
          <p class="soft">{text.reasons[stated]}</p>
          <button
            class="link"
            type="button"
            aria-disabled={cancellation.isBusy}
            onClick={() => void cancellation.run(() => cancelWithdrawal(id))}
          >
            {text.keep}
          </button>
        </div>
      ))}

      <Failure of={cancellation.problem} />
      {left > 0 && (
        <ReduceLineButton
          order={order}
          line={line}
          max={left}
          initial={Math.min(left, singlesOf(order, line) || left)}
          label={inShop ? text.inShop.button : text.button}
          confirm={inShop ? text.inShop.confirm : text.confirm}
          title={(inShop ? text.inShop.title : text.title)({ wine: orderedTitleOf(line) })}
          cancelLabel={text.keep}
          withdrawalReason={reason}
          fields={<ReasonField order={order} value={reason} onChange={setReason} />}
          action={async (units) => {
            const body = { ...units, reason };
            await call("POST", apiPath("/api/orders/{id}/withdrawals", { id: order.id }), { body });
            await Promise.all([of.reload(), reload()]);
          }}
        >
          {(quote) => (
            <WithdrawalOutcome order={order} until={of.data?.until} reason={reason} quote={quote} />
          )}
        </ReduceLineButton>
      )}
    </>
  );
}

export const isInShop = ({ status }: Order) => ["PREPARING", "READY"].includes(status);

const isPast = (end?: string) => !!end && now() >= Date.parse(end);

const requestedOf = (line: OrderLine, { withdrawals }: Withdrawals) =>
  withdrawals.filter((it) => it.productId === line.productId && it.status === "REQUESTED");

/** Returns the units of a line for which the customer can still request a return. */
export function returnableUnits(order: Order, line: OrderLine, of?: Withdrawals): number {
  // A return would refund nothing once all the money is back.
  if (!of || !can(order.actions.withdraw) || order.refunded) return 0;
  return line.quantity - requestedOf(line, of).reduce((sum, { quantity }) => sum + quantity, 0);
}

type ReasonProps = {
  order: Order;
  value: WithdrawalReason;
  onChange: (reason: WithdrawalReason) => void;
};

/** Asks for the reason, unless the wine is still in the shop and can have no known fault. */
export function ReasonField({ order, ...field }: ReasonProps) {
  const { why, reasons } = orderTexts.withdrawal;
  return isInShop(order) ? null : <WithdrawalReasonField label={why} names={reasons} {...field} />;
}

type OutcomeProps = {
  order: Order;
  /** The end of the withdrawal period. There is none until the delivery has been recorded. */
  until: string | undefined;
  reason: WithdrawalReason;
  quote: Quote;
};

/** Says what to do with the wine, and what will be refunded. */
export function WithdrawalOutcome({ order, until, reason, quote }: OutcomeProps) {
  const text = orderTexts.withdrawal;
  const lastDay = until && longDay(Date.parse(until) - 1);
  // A late request may be declined, so it is promised no refund.
  if (lastDay && isPast(until)) return <p>{text.late({ day: lastDay })}</p>;
  const afterReturn = reason === "CHANGED_MIND" ? text.detail : text.merchantFault;
  const explain = isInShop(order) ? text.inShop.detail : afterReturn;
  const { noRefund } = isInShop(order) ? text.inShop : text;
  return (
    <>
      <p>{refundsNothing(quote) ? noRefund : explain({ refund: money(quote.refund) })}</p>
      {lastDay && <p>{text.until({ day: lastDay })}</p>}
    </>
  );
}
