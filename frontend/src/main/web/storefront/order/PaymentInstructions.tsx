import { useEffect, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { useSecondsLeft } from "../../common/Countdown";
import { Failure } from "../../common/Failure";
import { deadline, money } from "../../common/format";
import { localized } from "../../common/language";
import { numberOf } from "../../common/orderFacts";
import type { Problem } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import { StatusPanel } from "../StatusPanel";
import { CancelButton } from "./CancelButton";
import { InProgress } from "./InProgress";
import { MethodChoice } from "./MethodChoice";
import type { OrderProps } from "./OrderProps";
import { useOrderChoices } from "./useOrderChoices";

const text = orderTexts.methods;

const Fact = ({ name, value }: { name: string; value: string }) => (
  <div>
    <dt>{name}</dt>
    <dd>
      <strong>{value}</strong>
    </dd>
  </div>
);

type Props = OrderProps & { problem: Problem | undefined };

/** Tells a customer who pays at pick-up or by transfer how much to pay, where, and until when. */
export function PaymentInstructions({ order, reload, problem }: Props) {
  const { method, received, missing } = order.offlinePayment!;
  const isTransfer = method === "TRANSFER";
  const offer = useLoaded(apiPath("/api/orders/{id}/payment-methods", { id: order.id }));
  const stores = useLoaded(isTransfer ? undefined : apiPath("/api/stores", { all: true })).data;
  const store = stores?.find(({ id }) => id === order.fulfilment?.storeId);
  const { methods, account, reference, qrCode } = offer.data ?? {};
  // The account and the code follow the order. At the first render, `reload` does nothing.
  useEffect(() => void offer.reload(), [order.updatedAt, method, missing]);
  const choices = useOrderChoices(order);
  const [isChanging, setChanging] = useState(false);
  const isOver = useSecondsLeft(order.paymentDueAt) === 0;
  useEffect(() => void (isOver && reload()), [isOver]);
  if (isOver) return <InProgress {...messages.status.toPay.over} />;

  return (
    <StatusPanel title={isTransfer ? text.transferTitle : text.pickupTitle}>
      {!isTransfer && <p class="number">{order.pickupCode}</p>}
      <p>{isTransfer ? text.transferDetail : text.pickupDetail}</p>
      {isTransfer && offer.data && !account && (
        <p class="notice warning">{text.accountSuspended}</p>
      )}
      {received > 0 && <p class="notice">{text.partlyPaid({ amount: money(received) })}</p>}
      <dl class="facts">
        <Fact name={text.amount} value={money(missing)} />
        <Fact name={text.deadline} value={deadline(order.paymentDueAt!)} />
        {isTransfer && account && (
          <>
            <Fact name={text.bank} value={account.bank} />
            <Fact name={text.account} value={account.number} />
            <Fact name={text.holder} value={account.holder} />
            <Fact name={text.reference} value={reference ?? numberOf(order)} />
          </>
        )}
        {store && (
          <>
            <Fact
              name={text.store}
              value={`${localized(store.name)}, ${localized(store.address)}`}
            />
            <Fact name={text.hours} value={localized(store.hours)} />
          </>
        )}
      </dl>
      {isTransfer && qrCode?.amount === missing && (
        <div class="row">
          <img src={qrCode.image} alt={text.qrCode} width="180" height="180" />
          <p class="soft">{text.scan}</p>
        </div>
      )}
      <p>{text.afterDeadline}</p>
      <Failure of={problem ?? offer.problem} />
      {/* The provider would charge the whole total, also after a part has been paid. */}
      {received === 0 && methods?.some((it) => it.method !== method) && (
        <details onToggle={({ currentTarget }) => setChanging(currentTarget.open)}>
          <summary>{text.change}</summary>
          {isChanging && (
            <div class="stack">
              <MethodChoice order={order} reload={reload} choices={choices} offered={methods} />
            </div>
          )}
        </details>
      )}
      <div class="row">
        <CancelButton order={order} reload={reload} label={messages.status.cancel} />
      </div>
    </StatusPanel>
  );
}
