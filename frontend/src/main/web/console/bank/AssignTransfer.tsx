import { useState } from "preact/hooks";
import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Field, type Fields } from "../../common/Field";
import { money } from "../../common/format";
import { call, RejectedError } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { Action } from "../Action";
import { CustomerName } from "../customer/CustomerName";
import { shortId } from "../order/OrdersPage";
import { OrderState } from "../order/OrderState";
import { text } from "../text";
import { amountOf, effectText, payerOf, type Effect, type Transfer } from "./transfer";
import { OnceLoaded } from "../OnceLoaded";

const words = text.bank;

const CHOICES_MAX = 10;

type Props = { transfer: Transfer; reload: () => Promise<void> };

/** Records a transfer for an order that staff choose. They first accept any unusual effect. */
export function AssignTransfer({ transfer, reload }: Props) {
  const [isOpen, setOpen] = useState(false);
  const [order, setOrder] = useState<Order>();
  const [effect, setEffect] = useState<Effect>();
  const assign = async ({ orderId, accept }: Fields<"orderId" | "accept">) => {
    const path = apiPath("/api/bank-transfers/{id}/assignment", { id: transfer.id });
    const body = { orderId, ...(accept && effect && { accept: effect }) };
    try {
      const recorded = await call("POST", path, { body });
      await reload();
      return recorded;
    } catch (error) {
      if (error instanceof RejectedError) setEffect(error.problem.effect);
      throw error;
    }
  };
  const choose = (chosen?: Order) => {
    setOrder(chosen);
    setEffect(undefined);
  };
  return (
    <Action
      title={transfer.orderId ? words.otherOrder : words.assign}
      button={text.offline.recordNow}
      onOpen={() => setOpen(true)}
      action={assign}
      successMessage={({ orderId }) => words.assigned({ order: shortId(orderId!) })}
    >
      <p>
        <strong>
          {payerOf(transfer)}, {amountOf(transfer)}
        </strong>
        <br />
        {transfer.remittance}
      </p>
      {transfer.secondText && (
        <p>{words.secondText({ name: transfer.secondUploadedBy!, text: transfer.secondText })}</p>
      )}
      {isOpen && <OrderChoice amount={transfer.amount} chosen={order} onChoose={choose} />}
      {effect && order && (
        <>
          <p class="notice warning">
            {effectText(effect, transfer, order.offlinePayment!.missing)}
          </p>
          <label class="check" key={effect}>
            <input type="checkbox" name="accept" required />
            <span>{words.accept}</span>
          </label>
        </>
      )}
    </Action>
  );
}

type ChoiceProps = { amount: number; chosen: Order | undefined; onChoose: (order?: Order) => void };

/** Offers the orders that await this amount, or those that staff search for. */
function OrderChoice({ amount, chosen, onChoose }: ChoiceProps) {
  const [input, setInput] = useState("");
  const q = input.trim();
  const isEmail = q.includes("@");
  const isComplete = /@.+\..{2}/.test(q) || (!isEmail && q.replaceAll(" ", "").length >= 8);
  const users = useLoaded(isEmail && isComplete ? apiPath("/api/users", { email: q }) : "");
  const customer = users.data?.find(({ email }) => email.toLowerCase() === q.toLowerCase());
  const search = isEmail ? customer?.id : isComplete ? q : undefined;
  const found = useLoaded(
    search &&
      apiPath("/api/orders", {
        scope: "all",
        newestFirst: true,
        size: 25,
        exactTotal: false,
        q: search,
      }),
  );
  const awaited = useLoaded(
    apiPath("/api/offline-payments", { state: "AWAITED", method: "TRANSFER", size: 100 }),
  );
  const fitting = q
    ? search && !found.isStale && found.data?.content.filter((it) => it.offlinePayment)
    : awaited.data?.content.filter((it) => it.offlinePayment?.missing === amount);
  const sources = search ? [found] : isEmail && isComplete ? [users] : q ? [] : [awaited];
  const orders = (fitting || []).slice(0, CHOICES_MAX);
  return (
    <>
      <Field
        type="search"
        label={text.offline.findTransfer}
        hint={words.searchHint}
        value={input}
        onInput={({ currentTarget }) => {
          setInput(currentTarget.value);
          onChoose();
        }}
        // No text passes these checks, so the form cannot be sent while there is no order to choose.
        required={orders.length === 0}
        pattern={orders.length === 0 ? "" : ".*"}
      />
      <fieldset class="stack">
        <legend>{q ? text.offline.found : words.awaitingThisAmount}</legend>
        {orders.map((order) => (
          <label class="check" key={order.id}>
            <input
              type="radio"
              name="orderId"
              value={order.id}
              checked={order.id === chosen?.id}
              onChange={() => onChoose(order)}
              required
            />
            <span>
              {shortId(order.id)} · <CustomerName id={order.customerId} /> · {money(order.total)}{" "}
              <OrderState of={order} />
            </span>
          </label>
        ))}
        {orders.length === 0 && (
          <OnceLoaded all={sources}>
            <p class="soft">{text.noOrders}</p>
          </OnceLoaded>
        )}
      </fieldset>
    </>
  );
}
