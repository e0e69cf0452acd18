import { useState } from "preact/hooks";
import type { Order, Refund, RefundState } from "../../common/api";
import { Change } from "../../common/Change";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field } from "../../common/Field";
import { money } from "../../common/format";
import { postOnce } from "../../common/postOnce";
import { call } from "../../common/session";
import type { OpenRefund } from "../api";
import { Section } from "../Section";
import { Since } from "../Since";
import { may } from "../staff";
import { text } from "../text";
import { winesOf } from "./OrdersPage";
import { CustomerMessage, Reason } from "../Board";

/** What the customer got back, or is to get. */
export function Refunds({ refunds, reload }: { refunds: Refund[]; reload: () => Promise<void> }) {
  if (refunds.length === 0) return null;
  return (
    <Section title={text.refunds}>
      <table class="table">
        <tbody>
          {refunds.map((refund) => (
            <tr key={refund.id}>
              <td class="amount">{money(refund.amount)}</td>
              <td>
                <RefundBadge state={refund.state} />
                {may("payments") && <FailedRefundActions refund={refund} done={reload} />}
              </td>
              <td>{winesOf(refund)}</td>
              <td>
                {refund.reason}
                {[refund.message, refund.settlement].map(
                  (words) =>
                    words && (
                      <div class="soft">
                        {text.forCustomer}: {words}
                      </div>
                    ),
                )}
              </td>
              <td class="amount">
                <Since at={refund.requestedAt} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  );
}

const LOOKS: Partial<Record<RefundState, string>> = {
  REFUNDED: "success",
  SETTLED: "success",
  HELD: "warning",
  FAILED: "danger",
};

export const RefundBadge = ({ state }: { state: RefundState }) => (
  <span class={`badge ${LOOKS[state] ?? ""}`}>{text.refundStates[state]}</span>
);

type FailedProps = { refund: Refund | OpenRefund; done: (refund: OpenRefund) => unknown };

/** What staff can do about a refund that the provider cannot make. */
export function FailedRefundActions({ refund: { id, state, amount }, done }: FailedProps) {
  if (state !== "FAILED") return null;
  const post = (action: string) => async (body: unknown) =>
    done(await call<OpenRefund>("POST", `/api/payments/refunds/${id}/${action}`, { body }));
  return (
    <div class="row">
      <ConfirmButton
        label={text.redrive}
        title={text.retryRefundTitle}
        keep={text.keep}
        action={post("retry")}
      >
        <p>{text.retryRefundDetail}</p>
      </ConfirmButton>
      <ConfirmButton
        label={text.settle}
        title={text.settleTitle(money(amount))}
        keep={text.keep}
        action={post("settlement")}
      >
        <Field
          name="settlement"
          label={text.settlement}
          hint={text.settlementHint}
          maxLength={500}
          required
        />
      </ConfirmButton>
    </div>
  );
}

/** Gives money back for all bottles, for some of them, or as a lower price. */
export function RefundForm({ order, reload }: { order: Order; reload: () => Promise<void> }) {
  const [returned, setReturned] = useState<Record<string, number>>({});
  const [typed, setTyped] = useState("");
  const [done, setDone] = useState("");
  // As a key it empties the texts for the next refund.
  const [made, setMade] = useState(0);
  const lines = order.lines.map((line) => ({ ...line, back: returned[line.productId] ?? 0 }));
  const back = lines.filter((line) => line.back > 0);
  const isAll = lines.every(({ back, quantity }) => back === quantity);
  // As in order-service: each bottle takes its share of the discount with it, and the last ones the
  // delivery cost.
  const price = back.reduce(
    (sum, { unitPrice, quantity, discount, back }) =>
      sum + unitPrice * back - Math.floor((discount * back) / quantity),
    isAll ? (order.deliveryCost ?? 0) : 0,
  );
  const isEnd = isAll && ["PREPARING", "READY"].includes(order.status);
  const amount = typed && !isEnd ? Number(typed) : price;

  const refund = async ({ reason, message, restock }: Record<string, string>) => {
    const { amount: sum, state } = await postOnce<Refund>(`/api/orders/${order.id}/refunds`, {
      ...(back.length > 0 && {
        lines: back.map(({ productId, back: quantity }) => ({ productId, quantity })),
      }),
      amount,
      reason,
      ...(message && { message }),
      restock: restock === "on",
    });
    setDone(`${money(sum)}: ${text.refundStates[state]}`);
    setReturned({});
    setTyped("");
    setMade(made + 1);
    await reload();
  };
  return (
    <Change
      title={text.refund}
      button={text.refundNow(money(amount))}
      done={done}
      isDangerous
      action={refund}
    >
      {lines.map(({ productId, name, quantity, back }) => (
        <Field
          key={productId}
          type="number"
          label={text.bottlesOf(name ?? "", quantity)}
          min={0}
          max={quantity}
          value={back}
          onInput={({ currentTarget }) =>
            setReturned({ ...returned, [productId]: Number(currentTarget.value) })
          }
          required
        />
      ))}
      <button
        class="link"
        type="button"
        onClick={() =>
          setReturned(Object.fromEntries(lines.map((line) => [line.productId, line.quantity])))
        }
      >
        {text.allBottles}
      </button>
      {!isEnd && (
        <Field
          type="number"
          label={text.otherAmount}
          hint={text.otherAmountHint}
          min={1}
          max={order.total}
          value={typed}
          onInput={({ currentTarget }) => setTyped(currentTarget.value)}
        />
      )}
      <label class="check">
        <input key={made} type="checkbox" name="restock" defaultChecked />
        <span>{text.restock}</span>
      </label>
      <Reason key={`reason ${made}`} />
      <CustomerMessage key={`message ${made}`} />
      <ul class="preview">
        <li>{text.customerGets(money(amount))}</li>
        {isEnd && <li>{text.orderEnds}</li>}
      </ul>
    </Change>
  );
}
