import { useState } from "preact/hooks";
import type { WithdrawalReason, Withdrawal } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { money } from "../../common/format";
import { WithdrawalReasonField } from "../../common/WithdrawalReasonField";
import { call } from "../../common/session";
import { refundsNothing, useQuote } from "../../common/useQuote";
import { CustomerMessage, Head, Table } from "../Board";
import { amountOf, MoneyField } from "../MoneyField";
import { Section } from "../Section";
import { Since } from "../Since";
import { may } from "../staff";
import { text } from "../text";
import { lineTitleOf } from "./lineTitles";
import { winesOf } from "./OrdersPage";
import { RejectWithdrawal } from "./RejectWithdrawal";
import { RestockChoice } from "./RestockChoice";

/** Lists the returns of an order, so that staff see them before they refund anything. */
export function Withdrawals({
  withdrawals,
  isInShop,
  reload,
}: {
  withdrawals: Withdrawal[];
  isInShop: boolean;
  reload: () => Promise<void>;
}) {
  if (withdrawals.length === 0) return null;
  return (
    <Section title={text.areas.withdrawals}>
      {isInShop && withdrawals.some(({ status }) => status === "REQUESTED") && (
        <p class="notice warning">{text.withdrawnInShop}</p>
      )}
      <Table label={text.areas.withdrawals}>
        <Head titles={[text.wine, text.state, text.action, text.since]} />
        <tbody>
          {withdrawals.map((it) => (
            <tr key={it.id}>
              <td>{winesOf({ lines: [it] })}</td>
              <td>
                <WithdrawalState of={it} />
              </td>
              <td>
                {may("withdrawals") && (
                  <WithdrawalActions of={it} onDone={reload} isInShop={isInShop} />
                )}
              </td>
              <td>
                <Since at={it.requestedAt} />
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
    </Section>
  );
}

const isAwaited = (it: Withdrawal) => it.status === "REQUESTED" || it.refundedInAdvance;

export const WithdrawalState = ({ of: it }: { of: Withdrawal }) => (
  <>
    <span class={`badge ${isAwaited(it) ? "warning" : "ended"}`}>
      {it.refundedInAdvance ? text.refundedInAdvance : text.withdrawalStates[it.status]}
    </span>
    <div class="soft">{text.withdrawalReasons[it.reason]}</div>
    {it.late && it.status === "REQUESTED" && <p class="notice warning">{text.lateWithdrawal}</p>}
    {it.deduction > 0 && <div class="soft">{text.deducted({ amount: money(it.deduction) })}</div>}
  </>
);

type Props = { of: Withdrawal; onDone: (received: Withdrawal) => unknown };

export const WithdrawalActions = ({ isInShop, ...props }: Props & { isInShop?: boolean }) =>
  isAwaited(props.of) ? (
    <div class="row">
      {!isInShop && <ReceiptButton {...props} />}
      {props.of.refundedInAdvance ? <StopWaiting {...props} /> : <RejectWithdrawal {...props} />}
    </div>
  ) : null;

/** Takes bottles that were refunded in advance off the list, because they will not come back. */
function StopWaiting({ of: it, onDone }: Props) {
  const stop = async () => {
    await call("DELETE", apiPath("/api/withdrawals/{id}", { id: it.id }));
    await onDone({ ...it, refundedInAdvance: false });
  };
  return (
    <ConfirmButton
      label={text.stopWaiting}
      title={text.stopWaiting}
      cancelLabel={text.keep}
      action={stop}
    >
      <p>{text.stopWaitingDetail}</p>
    </ConfirmButton>
  );
}

/** Records that all or some of the announced bottles have come back. */
function ReceiptButton({ of: it, onDone }: Props) {
  const [isOpen, setOpen] = useState(false);
  const [input, setInput] = useState("");
  const [reason, setReason] = useState(it.reason);
  const toggle = (opens: boolean) => {
    setOpen(opens);
    setInput(String(it.quantity));
    setReason(it.reason);
  };
  const receive = async ({ restock, quantity, deduction, message }: Record<string, string>) => {
    const body = {
      restock: restock === "true",
      ...(quantity && { quantity: Number(quantity) }),
      ...(reason !== it.reason && { reason }),
      ...(deduction && { deduction: amountOf(deduction) }),
      ...(message && { message }),
    };
    await onDone(
      await call("POST", apiPath("/api/withdrawals/{id}/receipt", { id: it.id }), { body }),
    );
  };
  return (
    <ConfirmButton
      label={text.receiveReturn}
      title={text.receiveReturnTitle({ count: it.quantity, wine: lineTitleOf(it) })}
      cancelLabel={text.keep}
      onToggle={toggle}
      action={receive}
    >
      <p>{it.refundedInAdvance ? text.notRefundedAgain : text.receiveReturnDetail}</p>
      {it.quantity > 1 && (
        <Field
          name="quantity"
          type="number"
          label={text.receivedUnits}
          hint={text.receivedUnitsHint}
          min={1}
          max={it.quantity}
          value={input}
          onInput={({ currentTarget }) => setInput(currentTarget.value)}
          required
        />
      )}
      <RestockChoice />
      {!it.refundedInAdvance && (
        <>
          <WithdrawalReasonField
            label={text.whyWithdrawn}
            hint={text.whyWithdrawnHint}
            names={text.withdrawalReasons}
            value={reason}
            onChange={setReason}
          />
          {isOpen && <ReceiptQuote of={it} quantity={Number(input)} withdrawalReason={reason} />}
          <MoneyField name="deduction" label={text.deduction} hint={text.deductionHint} />
          <CustomerMessage />
        </>
      )}
    </ConfirmButton>
  );
}

type QuoteProps = { of: Withdrawal; quantity: number; withdrawalReason: WithdrawalReason };

/** Shows what receiving these units for this reason would refund. */
function ReceiptQuote({ of: it, quantity, withdrawalReason }: QuoteProps) {
  const isValid = Number.isInteger(quantity) && quantity >= 1 && quantity <= it.quantity;
  const lines = [{ productId: it.productId, quantity }];
  const { quote, problem } = useQuote(
    { id: it.orderId },
    isValid ? { lines, withdrawalReason } : undefined,
  );
  const repriced = quote ? quote.discountLost + quote.deliveryCostAdded : 0;
  return (
    <div role="status">
      {quote && (
        <ul class="preview">
          <li>{text.beforeDeduction({ amount: money(quote.refund) })}</li>
          {repriced > 0 && <li>{text.repriced({ amount: money(repriced) })}</li>}
          {refundsNothing(quote) && <li>{text.receiptRefundsNothing}</li>}
        </ul>
      )}
      <Failure of={problem} />
    </div>
  );
}
