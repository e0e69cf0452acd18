import type { Order, Refund } from "../../common/api";
import { milliseconds, seconds, money } from "../../common/format";
import type { Member } from "../../common/member";
import { Parcels } from "../../common/Parcels";
import { useLoaded } from "../../common/useLoaded";
import type { LogEntry, Saga } from "../api";
import { Fact } from "../Fact";
import { Runbook } from "../Runbook";
import { Since } from "../Since";
import { Section } from "../Section";
import { may } from "../staff";
import { text } from "../text";
import { Destination } from "./Destination";
import { Disputes } from "./Disputes";
import { OrderActions } from "./OrderActions";
import { shortId, waitsFor, winesOf } from "./OrdersPage";
import { Refunds } from "./Refunds";
import { SagaActions } from "./SagaActions";
import { Track } from "./Track";
import { Board, Table } from "../Board";

const PACE = 3_000;

/** An order with its saga, the reason why it is stuck, and possible actions. */
export function OrderPage({ id }: { id: string }) {
  const saga = useLoaded<Saga>(may("orders") ? `/api/sagas/${id}` : undefined, () => PACE);
  const order = useLoaded<Order>(`/api/orders/${id}`, () => PACE);
  const refunds = useLoaded<Refund[]>(`/api/orders/${id}/refunds?all=true`, () => PACE);
  const it = saga.data;
  if (saga.problem || order.problem) {
    return <Board title={text.noSuchOrder} />;
  }
  if (!order.data || (may("orders") && !it)) {
    return <main id="main" class="page" aria-busy="true" />;
  }

  const reload = async () =>
    void (await Promise.all([saga, order, refunds].map((loaded) => loaded.reload())));
  const hasCoupon = order.data.couponCode !== undefined;
  const title = it?.stuckReason
    ? text.orderWaits(shortId(id), it.paused ? undefined : waitsFor(it))
    : text.orderIs(
        shortId(id),
        order.data.refunded ? text.orderRefunded : text.orderStates[order.data.status],
      );
  return (
    <Board
      title={title}
      aside={
        <>
          {it?.stuckReason && <span class="badge warning">{text.isStuck}</span>}
          {order.data.hold && <span class="badge danger">{text.holdReasons[order.data.hold]}</span>}
          {order.data.packedAt && order.data.status === "PREPARING" && (
            <span class="badge">{text.packed}</span>
          )}
          {order.data.reason && <span class="badge ended">{text.reasons[order.data.reason]}</span>}
        </>
      }
    >
      {it && <Track saga={it} hasCoupon={hasCoupon} />}
      {it?.stuckReason && <WhyStuck saga={it} />}
      <Facts order={order.data} saga={it} span={it?.stuckReason ? 5 : 12} />
      {may("payments") && <Disputes order={order.data} />}
      {it?.log && (
        <Section title={text.log} span={7} aside={<span class="soft">{text.newestFirst}</span>}>
          <Log entries={it.log} />
        </Section>
      )}
      <Refunds refunds={refunds.data ?? []} reload={reload} />
      <Section title={text.whatYouCanDo} span={5}>
        <OrderActions order={order.data} reload={reload} />
        {it && <SagaActions saga={it} hasCoupon={hasCoupon} reload={reload} />}
        {hasEnded(order.data, it) && <p class="soft">{text.orderEnded}</p>}
      </Section>
    </Board>
  );
}

const hasEnded = ({ status }: Order, saga: Saga | undefined) =>
  ["STOCK_OUT", "TIMEOUT", "CANCELLED"].includes(status) &&
  (!saga || saga.state === "ORDER_CANCELED");

function Facts({ order, saga, span }: { order: Order; saga: Saga | undefined; span: number }) {
  const { data: customer } = useLoaded<Member>(
    order.customerId && `/api/users/${order.customerId}`,
  );
  return (
    <Section
      title={text.theOrder}
      span={span}
      aside={
        may("customers") &&
        order.customerId && (
          <a href={`/console/customers/${order.customerId}`}>{text.allOfCustomer}</a>
        )
      }
    >
      <dl class="facts">
        {customer && (
          <Fact name={text.customer}>
            {customer.name}, {customer.email}
          </Fact>
        )}
        {order.placedBy && <Fact name={text.customers.takenBy}>{order.placedBy}</Fact>}
        <Fact name={text.wine}>{winesOf(saga ?? order)}</Fact>
        {order.fulfilment && (
          <Fact name={text.goesTo}>
            <Destination order={order} />
          </Fact>
        )}
        {order.shipment && (
          <Fact name={text.parcels}>
            <Parcels of={order.shipment} />
          </Fact>
        )}
        {order.cancellationNote && <Fact name={text.reason}>{order.cancellationNote}</Fact>}
        {order.cancellationMessage && (
          <Fact name={text.forCustomer}>{order.cancellationMessage}</Fact>
        )}
        <Fact name={text.total}>{money(order.total)}</Fact>
        {!!order.deliveryCost && <Fact name={text.delivery}>{money(order.deliveryCost)}</Fact>}
        {order.couponCode && (
          <Fact name={text.coupon}>
            <code>{order.couponCode}</code>
          </Fact>
        )}
        {may("mails") && (
          <Fact name={text.mails}>
            <a href={`/console/mails?orderId=${order.id}`}>{text.ofThisOrder}</a>
          </Fact>
        )}
      </dl>
    </Section>
  );
}

function WhyStuck({ saga }: { saga: Saga }) {
  const [before, after] = text.silentFor(waitsFor(saga));
  return (
    <Section title={text.whyStuck} span={7}>
      {saga.paused ? (
        <p>{text.pausedDetail}</p>
      ) : (
        <p>
          {before}
          <Since at={saga.since} />
          {after}. {text.askedTimes(saga.pendingCommand?.attempts ?? 0)}{" "}
          {saga.dueAt && text.nextAt(seconds(saga.dueAt))}
        </p>
      )}
      {saga.state.startsWith("ROLLBACK") && <p>{text.beingCancelled}</p>}
      <p class="soft" lang="en">
        {saga.stuckReason}
      </p>
      <Runbook section="a-saga-is-stuck" />
    </Section>
  );
}

function Log({ entries }: { entries: LogEntry[] }) {
  return (
    <Table label={text.log}>
      <thead>
        <tr>
          {[text.at, text.what, text.message, text.note].map((title) => (
            <th scope="col">{title}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {entries.toReversed().map((entry) => (
          <tr>
            <td>{milliseconds(entry.at)}</td>
            <td>{text.logKinds[entry.kind] ?? entry.kind}</td>
            <td>
              <code>{entry.messageType ?? entry.step}</code>
            </td>
            <td>{noteOf(entry)}</td>
          </tr>
        ))}
      </tbody>
    </Table>
  );
}

const noteOf = ({ actor, note, attempt, reason, state }: LogEntry) =>
  actor
    ? `${actor}: ${note ?? ""}`
    : attempt && attempt > 1
      ? text.time(attempt)
      : reason
        ? text.reasons[reason]
        : text.states[state];
