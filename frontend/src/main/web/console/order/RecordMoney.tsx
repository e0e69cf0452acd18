import { useState } from "preact/hooks";
import { can, isBlockedBy } from "../../common/actions";
import type { Api, Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import type { Fields } from "../../common/Field";
import { money } from "../../common/format";
import { hasEnded } from "../../common/orderFacts";
import { call, get, RejectedError } from "../../common/session";
import { Action, DialogButton } from "../Action";
import { amountOf, MoneyField } from "../MoneyField";
import { newId } from "../newId";
import { text } from "../text";
import { MeansChoice, type Means } from "./MeansChoice";
import { shortId } from "./OrdersPage";

const words = text.offline;

/** `onChange` gets the order as it is afterwards. */
type Props = { order: Order; onChange: (order: Order) => unknown; isMain?: boolean };

/** Records money that has arrived. Staff first read and confirm what an unexpected amount does. */
export function RecordMoney({ order, onChange, isMain = false }: Props) {
  // The field begins empty, so that staff type what has arrived and not what should have.
  const [input, setInput] = useState("");
  const record = useEntry("RECEIVED", { order, onChange });
  if (!can(order.actions.recordMoney)) return null;
  const { method, missing } = order.offlinePayment!;
  const warning = input && warningOf(order, amountOf(input));
  return (
    <Action
      title={words.record}
      button={words.recordNow}
      isMain={isMain}
      action={async (fields: EntryFields) => {
        const changed = await record(fields);
        setInput("");
        return changed;
      }}
      successMessage={outcomeOf}
    >
      <p>{words.expected({ order: shortId(order.id), amount: money(missing) })}</p>
      <MoneyField
        name="amount"
        label={words.amountReceived}
        min={1}
        value={input}
        onInput={({ currentTarget }) => setInput(currentTarget.value)}
        required
      />
      <MeansChoice initial={method === "TRANSFER" ? method : undefined} />
      <div role="status">{warning && <p class="notice warning">{warning}</p>}</div>
      {warning && (
        <label class="check" key={warning}>
          <input type="checkbox" name="acceptDifference" required />
          <span>{words.acceptDifference}</span>
        </label>
      )}
    </Action>
  );
}

/** Records that staff have returned money which was paid too much, twice or too late. */
export function RecordRefund({ order, onChange }: Props) {
  const record = useEntry("REPAID", { order, onChange });
  const surplus = order.offlinePayment?.surplus;
  if (!surplus) return null;
  if (isBlockedBy(order.actions.recordRepayment, "ORDER_ON_HOLD")) {
    return (
      <DialogButton title={words.recordManualRefund}>
        <p class="notice warning">{words.reversal.noRefund}</p>
      </DialogButton>
    );
  }
  if (!can(order.actions.recordRepayment)) return null;
  return (
    <Action
      title={words.recordManualRefund}
      button={words.recordNow}
      action={record}
      successMessage={words.refundRecorded}
      isCumulative
    >
      {order.offlinePayment?.inDoubt && <p class="notice warning">{words.inDoubt}</p>}
      {order.hold === "DISPUTE" && <p class="notice warning">{words.reversal.noRefund}</p>}
      <p>{words.recordManualRefundDetail({ order: shortId(order.id), amount: money(surplus) })}</p>
      <MoneyField
        name="amount"
        label={words.amountRefunded}
        initial={surplus}
        min={1}
        max={surplus}
        required
      />
      <MeansChoice />
    </Action>
  );
}

/** Records money that has come too late, unless it is recorded, and fills the order with it. */
export function Reinstate({ order, onChange }: Props) {
  const [entryId] = useState(newId);
  if (!can(order.actions.reinstate)) return null;
  const { id, total } = order;
  const { method, surplus } = order.offlinePayment!;
  const missing = total - surplus;
  const reinstate = async ({ amount, means }: Fields<"amount" | "means">) => {
    const payment = { id: entryId, means: means as Means, amount: amountOf(amount ?? "") };
    const successor = await call("POST", apiPath("/api/orders/{id}/reinstatement", { id }), {
      body: missing > 0 ? { payment } : {},
    });
    await onChange(await get(apiPath("/api/orders/{id}", { id })));
    return successor;
  };
  return (
    <Action
      title={words.reinstate}
      button={words.reinstateNow}
      action={reinstate}
      successMessage={(successor) =>
        hasEnded(successor)
          ? words.notReinstated({ order: shortId(successor.id) })
          : `${words.reinstatedAs} ${shortId(successor.id)}. ${outcomeOf(successor)}`
      }
    >
      <p>{words.reinstateDetail}</p>
      {missing > 0 && (
        <>
          <p>{words.expected({ order: shortId(id), amount: money(missing) })}</p>
          <MoneyField name="amount" label={words.amountReceived} min={missing} required />
          <MeansChoice initial={method === "TRANSFER" ? method : undefined} />
        </>
      )}
    </Action>
  );
}

type EntryFields = Fields<"amount" | "means" | "acceptDifference">;

function useEntry(kind: Api["MoneyEntry"]["kind"], { order: { id }, onChange }: Props) {
  // The id stays until the money is recorded, so that a retried request counts once.
  const [entryId, setEntryId] = useState(newId);
  return async ({ amount, means, acceptDifference }: EntryFields) => {
    const body = {
      id: entryId,
      kind,
      means: means as Means,
      amount: amountOf(amount),
      acceptDifference: !!acceptDifference,
    };
    try {
      const changed = await call("POST", apiPath("/api/orders/{id}/money-entries", { id }), {
        body,
      });
      setEntryId(newId());
      await onChange(changed);
      return changed;
    } catch (error) {
      // The order may have lapsed since it was loaded, or a colleague has recorded the same money.
      if (error instanceof RejectedError)
        await onChange(await get(apiPath("/api/orders/{id}", { id })));
      throw error;
    }
  };
}

function warningOf(order: Order, amount: number) {
  const { missing } = order.offlinePayment!;
  const difference = { amount: money(Math.abs(amount - missing)) };
  if (amount === missing) return undefined;
  if (amount < missing) return words.tooLittle(difference);
  if (missing > 0) return words.tooMuch(difference);
  return hasEnded(order) ? words.tooLate(difference) : words.twice(difference);
}

function outcomeOf(changed: Order) {
  const { missing, surplus } = changed.offlinePayment!;
  const order = shortId(changed.id);
  if (missing > 0) return words.nowMissing({ order, amount: money(missing) });
  if (surplus > 0) return words.nowSurplus({ order, amount: money(surplus) });
  if (changed.status === "PENDING") return words.nowDeciding({ order });
  return hasEnded(changed) ? words.nowEnded({ order }) : words.nowPaid({ order });
}
