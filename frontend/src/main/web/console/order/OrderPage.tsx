import { useEffect } from "preact/hooks";
import type { Order, OrderStatus } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { day, seconds, time } from "../../common/format";
import { hasEnded } from "../../common/orderFacts";
import { Parcels } from "../../common/Parcels";
import { useLoaded } from "../../common/useLoaded";
import { withElement } from "../../common/withElement";
import type { Saga } from "../api";
import { Board, NotLoaded } from "../Board";
import { FormerContact } from "../customer/FormerContact";
import { Fact } from "../Fact";
import { OrderInvoices } from "../invoice/OrderInvoices";
import { boxPathOf } from "../packing/box";
import { BoxOrders } from "../packing/BoxOrders";
import paths from "../paths.json";
import { ShortNotice } from "../pos/ShortNotice";
import { Runbook } from "../Runbook";
import { SagaSection } from "../saga/SagaSection";
import { waitsFor } from "../saga/SagasPage";
import { Section } from "../Section";
import { Since } from "../Since";
import { isBarredFrom, may, onlyReads } from "../staff";
import { text } from "../text";
import { Bill } from "./Bill";
import { Destination } from "./Destination";
import { Disputes } from "./Disputes";
import { MoneyEntries } from "./MoneyEntries";
import { Notes } from "./Notes";
import { OrderActions } from "./OrderActions";
import { Postponed } from "./Postponement";
import { OrderLink, shortId } from "./OrdersPage";
import { stateOf } from "./OrderState";
import { Refunds } from "./Refunds";
import { Replacements } from "./Replacements";
import { needsStaff, SagaActions } from "./SagaActions";
import { StaffActions } from "./StaffActions";
import { Returns } from "./Returns";
import { orderTexts } from "../../messages/later";

const GONE_OUT: OrderStatus[] = ["COLLECTED", "SHIPPING", "DELIVERED"];
const PAID: OrderStatus[] = ["PREPARING", "READY", ...GONE_OUT];

const POLL_MILLIS = 3_000;
const SLOW_POLL_MILLIS = 10_000;

/** An order with its lines, its money, its customer and the actions that staff can take.
 * Administrators also see the sequence diagram of its saga. */
export function OrderPage({ id }: { id: string }) {
  const saga = useLoaded(
    may("sagas") ? apiPath("/api/sagas/{orderId}", { orderId: id }) : undefined,
    () => POLL_MILLIS,
  );
  const order = useLoaded(apiPath("/api/orders/{id}", { id }), () => POLL_MILLIS);
  const refunds = useLoaded(
    apiPath("/api/orders/{id}/refunds", { id, all: true }),
    () => POLL_MILLIS,
  );
  const hasLeft = order.data && GONE_OUT.includes(order.data.status);
  const loadedWithdrawals = useLoaded(
    order.data && [...PAID, "CANCELLED"].includes(order.data.status)
      ? apiPath("/api/orders/{id}/withdrawals", { id })
      : undefined,
    () => SLOW_POLL_MILLIS,
  );
  const replacements = useLoaded(
    hasLeft ? apiPath("/api/orders/{id}/replacements", { id }) : undefined,
    () => SLOW_POLL_MILLIS,
  );
  const withdrawals = loadedWithdrawals.data?.withdrawals ?? [];
  const openStatements =
    loadedWithdrawals.data?.statements?.filter(({ status }) => status === "OPEN").length ?? 0;
  const it = saga.data;
  if (saga.problem || order.problem) {
    return <NotLoaded problem={order.problem ?? saga.problem} title={text.noSuchOrder} />;
  }
  if (!order.data || (may("sagas") && !it)) {
    return <main id="main" class="page" aria-busy="true" />;
  }

  const reload = async () =>
    void (await Promise.all(
      [saga, order, refunds, loadedWithdrawals, replacements].map((loaded) => loaded.reload()),
    ));
  const hasCoupon = order.data.promoCode !== undefined;
  const title = it?.stuckReason
    ? text.orderWaits({
        id: shortId(id),
        service: (it.paused ? undefined : waitsFor(it)) ?? "",
        hasService: !!(it.paused ? undefined : waitsFor(it)),
      })
    : text.orderIs({
        id: shortId(id),
        state: stateOf(order.data),
      });
  const isBarred = isBarredFrom(order.data);
  const sagaActions = it && <SagaActions saga={it} hasCoupon={hasCoupon} reload={reload} />;
  return (
    <Board
      title={title}
      aside={
        <>
          {it?.stuckReason && <span class="badge warning">{text.isStuck}</span>}
          {order.data.hold && order.data.hold !== "POSTPONED" && (
            <span class="badge danger">{text.holdReasons[order.data.hold]}</span>
          )}
          <Postponed order={order.data} />
          {order.data.contentsChangedAt && (
            <span class="badge warning">{text.contentsChangedBadge}</span>
          )}
          {order.data.reason && <span class="badge ended">{text.reasons[order.data.reason]}</span>}
        </>
      }
      action={
        // A barred reader has the actions of a customer, which belong in the storefront.
        !isBarred &&
        !onlyReads() && (
          <OrderActions order={order.data} withdrawals={withdrawals} reload={reload}>
            {it && !needsStaff(it) && sagaActions}
          </OrderActions>
        )
      }
    >
      {order.data.hold && may("pos") && <ShortNotice orderId={id} />}
      {isBarred && <p class="notice">{text.problems.OWN_ORDER}</p>}
      {hasEnded(order.data) && (!it || it.state === "ORDER_CANCELED") && (
        <p class="soft">{text.orderEnded}</p>
      )}
      {openStatements > 0 && (
        <p class="notice warning">
          <a href={paths.withdrawals}>
            {text.withdrawalStatements.count({ count: openStatements })}
          </a>
        </p>
      )}
      <Bill order={order.data} refunds={refunds.data ?? []} />
      <Facts order={order.data} />
      {it?.stuckReason && <StuckReason saga={it} />}
      {it && needsStaff(it) && sagaActions}
      {may("payments") && <Disputes order={order.data} />}
      <MoneyEntries order={order.data} reload={reload} />
      <Returns of={loadedWithdrawals.data?.returns ?? []} reload={reload} />
      <Refunds orderId={id} refunds={refunds.data ?? []} reload={reload} />
      {may("invoices") && <OrderInvoices order={order.data} />}
      <Replacements orders={replacements.data ?? []} />
      <Notes id={id} isReadOnly={isBarred} />
      <StaffActions id={id} />
      {it && <SagaSection saga={it} />}
    </Board>
  );
}

function Facts({ order }: { order: Order }) {
  const stores = useLoaded(
    order.fulfilment?.address ? undefined : apiPath("/api/stores", { all: true }),
  ).data;
  const { data: box } = useLoaded(boxPathOf(order), () => POLL_MILLIS);
  const { data: customer, problem: isGone } = useLoaded(
    order.customerId && apiPath("/api/users/{id}", { id: order.customerId }),
  );
  const { data: payment, reload } = useLoaded(
    apiPath("/api/orders/{id}/payment", { id: order.id }),
  );
  useEffect(() => void reload(), [order.status]);
  const method = order.offlinePayment?.method ?? payment?.method;
  return (
    <Section
      title={text.theOrder}
      span={5}
      aside={
        may("customers") &&
        order.customerId && (
          <a href={`/console/customers/${order.customerId}`}>{text.allOfCustomer}</a>
        )
      }
    >
      {isGone && order.customerId && may("customers") && <FormerContact of={order.customerId} />}
      {box && <BoxOrders of={box} />}
      <dl class="facts wrapped">
        {customer && (
          <Fact name={text.customer}>
            {customer.name}, {customer.email}{" "}
            {customer.guest && <span class="badge">{text.customers.guest}</span>}
          </Fact>
        )}
        {order.replaces && (
          <Fact name={text.replaces}>
            <OrderLink id={order.replaces} />
          </Fact>
        )}
        {order.placedBy && <Fact name={text.customers.takenBy}>{order.placedBy}</Fact>}
        <Fact name={text.placed}>
          {day(order.placedAt)}, {time(order.placedAt)}
        </Fact>
        {method && <Fact name={text.paymentMethod}>{text.offline.methods[method]}</Fact>}
        {payment?.reference && (
          <Fact name={text.providerReference}>
            <code>{payment.reference}</code>
          </Fact>
        )}
        {(order.fulfilment || order.pickup) && (
          <Fact name={text.goesTo}>
            <Destination order={order} stores={stores} />
          </Fact>
        )}
        {order.giftMessage && (
          <Fact name={orderTexts.gift.message}>
            <p class="customer-note">{order.giftMessage}</p>
          </Fact>
        )}
        {order.shipment && (
          <Fact name={text.parcels}>
            <Parcels of={order.shipment} />
          </Fact>
        )}
        {order.pickup?.withoutCode && (
          <Fact name={text.handOver}>
            {text.handedOverOnId({ by: order.pickup.handedOverBy ?? "" })}
          </Fact>
        )}
        {order.confirmedAge && (
          <Fact name={text.ageCheck}>{text.ageConfirmed({ age: order.confirmedAge })}</Fact>
        )}
        {order.cancellationNote && <Fact name={text.reason}>{order.cancellationNote}</Fact>}
        {order.cancellationMessage && (
          <Fact name={text.forCustomer}>{order.cancellationMessage}</Fact>
        )}
        {may("emails") && (
          <Fact name={text.emails}>
            <a href={`/console/emails?orderId=${order.id}`}>{text.ofThisOrder}</a>
          </Fact>
        )}
      </dl>
    </Section>
  );
}

function StuckReason({ saga }: { saga: Saga }) {
  return (
    <Section title={text.whyStuck} span={7}>
      {saga.paused ? (
        <p>{text.pausedDetail}</p>
      ) : (
        <p>
          {withElement(<Since at={saga.since} />, (duration) =>
            text.silentFor({ service: waitsFor(saga), duration }),
          )}
          . {text.attemptCount({ count: saga.pendingCommand?.attempts ?? 0 })}{" "}
          {saga.dueAt && text.nextAt({ at: seconds(saga.dueAt) })}
        </p>
      )}
      {saga.state.startsWith("ROLLBACK") && <p>{text.beingCancelled}</p>}
      <details>
        <summary>{text.messageSent}</summary>
        <p class="soft" lang="en">
          {saga.stuckReason}
        </p>
      </details>
      <Runbook section="stuck-sagas" />
    </Section>
  );
}
