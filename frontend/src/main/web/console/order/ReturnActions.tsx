import { useState } from "preact/hooks";
import type { Return, ReturnPart } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { money } from "../../common/format";
import { postOnce } from "../../common/postOnce";
import { chosenLineIds, LineChoice, ReturnItems, titledLinesOf } from "../../common/returns";
import { call, get } from "../../common/session";
import { refundsNothing, useQuote } from "../../common/useQuote";
import { CustomerMessage } from "../Board";
import { may, mayCall } from "../staff";
import { text } from "../text";
import { ReceiveReturn } from "./ReceiveReturn";
import { RestockChoice } from "./RestockChoice";
import { Withheld } from "./Withheld";

type Props = { of: Return; onDone: (changed: Return) => unknown };

/** What staff can do with a return. Each action covers all of its lines in one step. */
export function ReturnActions(props: Props) {
  const { parts, dispatched } = props.of;
  const requested = parts.find(({ status }) => status === "REQUESTED");
  const awaited = parts.filter((it) => it === requested || it.refundedInAdvance);
  if (awaited.length === 0 || !may("withdrawals")) return null;
  return (
    <div class="row">
      {dispatched && <ReceiveReturn {...props} parts={awaited} />}
      {requested && mayCall("POST /api/orders/{id}/refunds") && (
        <RefundReturn {...props} part={requested} />
      )}
      <CloseReturn {...props} parts={requested ? [requested] : awaited} />
    </div>
  );
}

/** Refunds bottles before they are back, or that have not left the shop. */
function RefundReturn({ of: it, part, onDone }: Props & { part: ReturnPart }) {
  const [isOpen, setOpen] = useState(false);
  const order = { id: it.orderId };
  const units = {
    lines: part.lines.map(({ productId, quantity }) => ({ productId, quantity })),
    // Without this reason, an order that ends would count as the shop's cancellation.
    ...(!it.dispatched && { withdrawalReason: "CHANGED_MIND" as const }),
  };
  const { quote, problem } = useQuote(order, isOpen ? units : undefined);
  const refund = async ({ restock, message }: Record<string, string>) => {
    await postOnce(apiPath("/api/orders/{id}/refunds", order), {
      ...units,
      reason: "withdrawal",
      restock: restock === "true",
      ...(message && { message }),
    });
    const { returns } = await get(apiPath("/api/orders/{id}/withdrawals", order));
    await onDone(returns.find(({ id }) => id === it.id)!);
  };
  const label = it.dispatched ? text.returns.refundInAdvance : text.returns.refundInShop;
  return (
    <ConfirmButton
      label={label}
      confirm={quote ? text.refundNow({ amount: money(quote.refund) }) : label}
      title={label}
      cancelLabel={text.keep}
      onToggle={setOpen}
      isBlocked={!quote}
      action={refund}
    >
      {isOpen && (
        <>
          <ReturnItems of={part.items} />
          {it.dispatched ? <p>{text.returns.refundInAdvanceDetail}</p> : <RestockChoice />}
          <CustomerMessage />
        </>
      )}
      <div role="status">
        {quote && (
          <ul class="preview">
            <li>{text.customerGets({ amount: money(quote.refund) })}</li>
            <Withheld of={quote} />
            {refundsNothing(quote) && <li>{text.nothingToRefund}</li>}
          </ul>
        )}
        <Failure of={problem} />
      </div>
    </ConfirmButton>
  );
}

/** Declines lines without a refund, or stops waiting for those that were refunded in advance. */
function CloseReturn({ of: it, parts, onDone }: Props & { parts: ReturnPart[] }) {
  const [isOpen, setOpen] = useState(false);
  const lines = titledLinesOf(parts);
  const isRefunded = parts.every(({ refundedInAdvance }) => refundedInAdvance);
  const close = async ({ message, ...fields }: Record<string, string>) => {
    const body = { lineIds: chosenLineIds(lines, fields), ...(message && { message }) };
    if (body.lineIds.length === 0) return;
    await onDone(
      await call("POST", apiPath("/api/returns/{id}/rejection", { id: it.id }), { body }),
    );
  };
  return (
    <ConfirmButton
      label={isRefunded ? text.stopWaiting : text.rejectWithdrawal}
      title={isRefunded ? text.stopWaiting : text.rejectWithdrawalTitle}
      cancelLabel={text.keep}
      onToggle={setOpen}
      action={close}
    >
      {isOpen && <LineChoice of={lines} label={text.returns.onlySome} />}
      {isOpen && it.deferred > 0 && (
        <p class="notice warning">{text.returns.deferred({ amount: money(it.deferred) })}</p>
      )}
      {isRefunded ? (
        <p>{text.stopWaitingDetail}</p>
      ) : (
        <Field
          name="message"
          label={text.rejectionMessage}
          hint={text.rejectionHint}
          maxLength={500}
          required
        />
      )}
    </ConfirmButton>
  );
}
