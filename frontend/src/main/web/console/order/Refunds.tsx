import { useState } from "preact/hooks";
import type { Refund, RefundState } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field, type Fields } from "../../common/Field";
import { money } from "../../common/format";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { Action } from "../Action";
import type { OpenRefund } from "../api";
import { Head, Table } from "../Board";
import { Section } from "../Section";
import { Since } from "../Since";
import { may, onlyReads } from "../staff";
import { text } from "../text";
import { winesOf } from "./OrdersPage";

type Props = { orderId: string; refunds: Refund[]; reload: () => Promise<void> };

/** Lists the refunds of an order, both completed and pending. */
export function Refunds({ orderId, refunds, reload }: Props) {
  if (refunds.length === 0) return null;
  return (
    <Section title={text.refunds}>
      <Table label={text.refunds}>
        <Head titles={[text.lineAmount, text.state, text.wine, text.reason, text.since]} />
        <tbody>
          {refunds.map((refund) => (
            <tr key={refund.id}>
              <td>{money(refund.amount)}</td>
              <td>
                <RefundBadge state={refund.state} />
                {may("payments") && !onlyReads() && (
                  <RefundActions refund={refund} orderId={orderId} onDone={reload} />
                )}
              </td>
              <td>
                {winesOf(refund)}
                {!!refund.delivery && (
                  <div>{text.deliveryRefunded({ amount: money(refund.delivery) })}</div>
                )}
              </td>
              <td>
                {refund.reason}
                {[refund.message, refund.settlement].map(
                  (words) =>
                    words && (
                      <div class="soft">
                        {text.forCustomer}
                        {text.colon} {words}
                      </div>
                    ),
                )}
              </td>
              <td>
                <Since at={refund.requestedAt} />
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
    </Section>
  );
}

const BADGES: Partial<Record<RefundState, string>> = {
  REFUNDED: "success",
  SETTLED: "success",
  SET_OFF: "success",
  DUE: "warning",
  HELD: "warning",
  FAILED: "danger",
};

export const RefundBadge = ({ state }: { state: RefundState }) => (
  <span class={`badge ${BADGES[state] ?? ""}`}>{text.refundStates[state]}</span>
);

const SettlementField = () => (
  <Field
    name="settlement"
    label={text.settlement}
    hint={text.settlementHint}
    maxLength={500}
    required
  />
);

type ActionProps = {
  refund: Refund | OpenRefund;
  orderId: string;
  onDone: (refund: OpenRefund) => unknown;
};

/** What staff can do about a refund that no provider makes. */
export function RefundActions({ refund: { id, state, amount }, orderId, onDone }: ActionProps) {
  // A list has many refunds, so an order is loaded only when its dialog opens.
  const [wasOpened, setOpened] = useState(false);
  const order = useLoaded(wasOpened ? apiPath("/api/orders/{id}", { id: orderId }) : undefined);
  const post = (action: "retry" | "settlement") => async (body: Fields<"settlement">) =>
    onDone(await call("POST", apiPath(`/api/payments/refunds/{id}/${action}`, { id }), { body }));
  if (state === "DUE") {
    return (
      <Action
        title={text.offline.recordRefund}
        button={text.offline.recordNow}
        successMessage={text.offline.refundRecorded}
        action={post("settlement")}
        onOpen={() => setOpened(true)}
      >
        <div role="status">
          {order.data?.offlinePayment?.inDoubt && (
            <p class="notice warning">{text.offline.inDoubt}</p>
          )}
        </div>
        <p>{text.offline.refundDetail({ amount: money(amount) })}</p>
        <SettlementField />
      </Action>
    );
  }
  if (state !== "FAILED") return null;
  return (
    <div class="row">
      <ConfirmButton
        label={text.redrive}
        title={text.retryRefundTitle}
        cancelLabel={text.keep}
        action={post("retry")}
      >
        <p>{text.retryRefundDetail}</p>
      </ConfirmButton>
      <ConfirmButton
        label={text.settle}
        title={text.settleTitle({ amount: money(amount) })}
        cancelLabel={text.keep}
        action={post("settlement")}
      >
        <SettlementField />
      </ConfirmButton>
    </div>
  );
}
