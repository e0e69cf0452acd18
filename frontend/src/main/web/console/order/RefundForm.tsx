import { useState } from "preact/hooks";
import type { Order, WithdrawalReason, Withdrawal } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { money } from "../../common/format";
import { postOnce } from "../../common/postOnce";
import { refundsNothing, useQuote } from "../../common/useQuote";
import { WithdrawalReasonField } from "../../common/WithdrawalReasonField";
import { orderedTitleOf } from "../../common/wineTexts";
import { Action } from "../Action";
import { CustomerMessage, Reason } from "../Board";
import { amountOf, MoneyField } from "../MoneyField";
import { text } from "../text";
import { RestockChoice } from "./RestockChoice";
import { useUnitFields } from "./useUnitFields";
import { Withheld } from "./Withheld";

type Props = { order: Order; withdrawals: Withdrawal[]; reload: () => Promise<void> };

const DELIVERY = "delivery";

/** Refunds all bottles, some of them, or a part of the price. */
export function RefundForm({ order, withdrawals, reload }: Props) {
  const { fields, lines, isAll, chooseAll, clear } = useUnitFields(order, text.bottlesOf);
  const [input, setInput] = useState("");
  const [areOthers, setOthers] = useState(false);
  const [withdrawalReason, setWithdrawalReason] = useState<WithdrawalReason | "">("");
  // Counts the refunds. The text fields use the count as their key, which empties them after each
  // refund.
  const [made, setMade] = useState(0);

  const isAnnounced = withdrawals.some(
    ({ status, productId }) =>
      status === "REQUESTED" && lines.some((it) => it.productId === productId),
  );
  const units =
    lines.length > 0
      ? {
          lines,
          ...(withdrawalReason && { withdrawalReason }),
          ...(isAnnounced && areOthers && { separateFromWithdrawals: true }),
        }
      : undefined;
  const { quote, problem } = useQuote(order, units);
  const isEnd = isAll && ["PREPARING", "READY"].includes(order.status);
  const otherAmount = input && !isEnd ? amountOf(input) : undefined;
  const amount = otherAmount ?? quote?.refund;
  const quoted = otherAmount === undefined ? quote : undefined;

  const refund = async ({ reason = "", message, restock, amountFor }: Record<string, string>) => {
    const { amount: sum } = await postOnce(apiPath("/api/orders/{id}/refunds", { id: order.id }), {
      ...units,
      amount: otherAmount,
      ...(amountFor &&
        (amountFor === DELIVERY ? { forDelivery: true } : { forProductId: amountFor })),
      reason,
      ...(message && { message }),
      restock: restock === "true",
    });
    clear();
    setInput("");
    setWithdrawalReason("");
    setOthers(false);
    setMade(made + 1);
    await reload();
    return text.refundCreated({ amount: money(sum) });
  };
  return (
    <Action
      title={text.refund}
      button={amount === undefined ? text.makeRefund : text.refundNow({ amount: money(amount) })}
      successMessage={(outcome) => outcome}
      isDangerous
      action={refund}
    >
      {fields}
      <button class="link" type="button" onClick={chooseAll}>
        {text.allBottles}
      </button>
      {isAnnounced && (
        <>
          <p class="notice warning">{text.settlesWithdrawal}</p>
          <label class="check">
            <input
              type="checkbox"
              checked={areOthers}
              onChange={({ currentTarget }) => setOthers(currentTarget.checked)}
            />
            <span>{text.besideWithdrawal}</span>
          </label>
        </>
      )}
      {units && (
        <WithdrawalReasonField
          label={text.whyWithdrawn}
          hint={text.whyWithdrawnHint}
          names={{
            "": isAnnounced && !areOthers ? text.asCustomerStated : text.shopsDecision,
            ...text.withdrawalReasons,
          }}
          value={withdrawalReason}
          onChange={setWithdrawalReason}
        />
      )}
      {units && <RestockChoice />}
      {!isEnd && (
        <MoneyField
          label={text.otherAmount}
          hint={text.otherAmountHint}
          min={1}
          max={order.total}
          value={input}
          onInput={({ currentTarget }) => setInput(currentTarget.value)}
          required={!units}
        />
      )}
      {otherAmount !== undefined && !units && <AmountFor order={order} />}
      <Reason key={`reason ${made}`} hint={text.customerRecord.noteHint} />
      <CustomerMessage key={`message ${made}`} />
      <Failure of={problem} />
      {amount !== undefined && (
        <ul class="preview">
          <li>{text.customerGets({ amount: money(amount) })}</li>
          {quoted && <Withheld of={quoted} />}
          {quoted && refundsNothing(quoted) && !isEnd && <li>{text.nothingToRefund}</li>}
          {isEnd && <li>{text.orderEnds}</li>}
        </ul>
      )}
    </Action>
  );
}

/**
 * Lets staff choose which price is lowered by the refunded amount. If bottles are returned later,
 * they are refunded at the lowered price.
 */
function AmountFor({ order }: { order: Order }) {
  return (
    <div class="field">
      <label for="amountFor">{text.amountFor}</label>
      <select class="input" id="amountFor" name="amountFor">
        <option value="">{text.wholeOrder}</option>
        {order.lines.map((line) => (
          <option value={line.productId}>{orderedTitleOf(line)}</option>
        ))}
        {!!order.deliveryCost && <option value={DELIVERY}>{text.delivery}</option>}
      </select>
    </div>
  );
}
