import { useEffect } from "preact/hooks";
import { applies, can } from "../../common/actions";
import type { Order, Return, ReturnPart } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { chosenLineIds, LineChoice, ReturnItems, titledLinesOf } from "../../common/returns";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { orderTexts } from "../../messages/later";
import type { OrderProps } from "./OrderProps";
import { ReturnButton } from "./ReturnButton";

/** Shows what the customer is returning, and offers to return the other items. */
export function OrderReturns({ order, reload }: OrderProps) {
  const text = orderTexts.withdrawal;
  const { data, reload: reloadReturns } = useWithdrawals(order);
  if (!data) return null;
  const onDone = () => Promise.all([reloadReturns(), reload()]);
  // A return would refund nothing once all the money is back.
  const items = can(order.actions.withdraw) && !order.refunded ? data.returnable : [];
  const button = { order, items, until: data.until, isInShop: !data.dispatched, onDone };
  return (
    <>
      {data.returns.flatMap((it) =>
        it.parts
          .filter(({ status }) => status === "REQUESTED")
          .map((part) => <RequestedPart key={it.id} of={it} part={part} onDone={onDone} />),
      )}
      {data.withdrawals.some((it) => it.refundedInAdvance) && (
        <p class="notice">{text.refundedInAdvance}</p>
      )}
      {items.length > 0 && (
        <div class="row">
          <ReturnButton {...button} />
          {items.length > 1 && <ReturnButton {...button} takesAll />}
        </div>
      )}
    </>
  );
}

/** Loads the returns of an order, unless its customer can simply cancel it. */
function useWithdrawals({ id, actions, boxId, hold, updatedAt }: Order) {
  const isNeeded =
    applies(actions.withdraw) && (!can(actions.cancel) || !!boxId || hold === "WITHDRAWAL");
  const loaded = useLoaded(isNeeded ? apiPath("/api/orders/{id}/withdrawals", { id }) : undefined);
  // Staff may decide on a request while the page is open.
  useEffect(() => void (isNeeded && loaded.reload()), [updatedAt]);
  return isNeeded ? loaded : { ...loaded, data: undefined };
}

type PartProps = { of: Return; part: ReturnPart; onDone: () => Promise<unknown> };

function RequestedPart({ of: { id, dispatched }, part, onDone }: PartProps) {
  const text = orderTexts.withdrawal;
  const lines = titledLinesOf([part]);
  // Staff decide on a late request, and on an order that is still in the shop.
  const isReviewed = !dispatched || lines.every(({ late }) => late);
  const cancel = async (fields: Record<string, string>) => {
    const body = { lineIds: chosenLineIds(lines, fields) };
    if (body.lineIds.length === 0) return;
    await call("POST", apiPath("/api/returns/{id}/cancellation", { id }), { body });
    await onDone();
  };
  return (
    <div class="notice stack">
      <p>{isReviewed ? text.recorded : text.requested}</p>
      <ReturnItems of={part.items} />
      {[...new Set(lines.map(({ reason }) => reason))].map((reason) => (
        <p class="soft">{text.reasons[reason]}</p>
      ))}
      {!isReviewed && <p>{text.refundIsInEmail}</p>}
      <div class="row">
        <ConfirmButton
          class="quiet"
          label={text.cancel.button}
          confirm={text.cancel.confirm}
          title={text.cancel.title}
          cancelLabel={text.cancel.back}
          action={cancel}
        >
          <LineChoice of={lines} label={text.cancel.some} />
        </ConfirmButton>
      </div>
    </div>
  );
}
