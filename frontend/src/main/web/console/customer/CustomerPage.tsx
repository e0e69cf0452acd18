import { stateOf } from "../order/OrderState";
import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { now } from "../../common/clock";
import { day, deadline, longDay, ordinal, time } from "../../common/format";
import { OrderTotal } from "../../common/OrderTotal";
import { useLoaded } from "../../common/useLoaded";
import type { Participation } from "../api";
import { Board, NotLoaded } from "../Board";
import { emailColumns } from "../EmailsPage";
import { OrderLink, itemTextsOf } from "../order/OrdersPage";
import { Rows } from "../Rows";
import { Section } from "../Section";
import { Since } from "../Since";
import { may } from "../staff";
import { text } from "../text";
import { CustomerActions, CustomerRecord, Unclaimed, useRecord } from "./CustomerRecord";
import { FormerContact } from "./FormerContact";
import { PhoneOrder } from "./PhoneOrder";
import { badgeOf, stepsOf, storyOf, verdictOf } from "./story";
import { UnpaidLimit } from "./UnpaidLimit";
import { isFault } from "../../common/session";

const POLL_MILLIS = 5_000;
const words = text.customers;

/** Everything that staff need to know while a customer is on the phone. */
export function CustomerPage({ id }: { id: string }) {
  const {
    data: user,
    problem,
    isUnavailable,
    reload,
  } = useLoaded(apiPath("/api/users/{id}", { id }), () => POLL_MILLIS);
  const record = useRecord(user?.id);
  if (!user && !problem && !isUnavailable) return <main id="main" class="page" aria-busy="true" />;
  if (problem && isFault(problem)) return <NotLoaded problem={problem} />;
  const isUnconfirmed = user && !user.emailConfirmed && !user.unclaimed && !user.guest;
  return (
    <Board
      title={user?.name ?? (problem ? words.noAccount : text.customer)}
      aside={
        user && (
          <>
            <span>{user.email}</span>
            {user.guest && <span class="badge">{words.guest}</span>}
            {user.grade === "VIP" && <span class="badge">VIP</span>}
            {user.adult && <span class="badge success">{words.adult}</span>}
            {isUnconfirmed && <span class="badge warning">{words.unconfirmed}</span>}
          </>
        )
      }
      action={user && <CustomerActions of={user} loaded={record} reload={reload} />}
    >
      {isUnconfirmed && <p class="notice warning">{words.unconfirmedDetail}</p>}
      {user?.guest && <p class="notice">{words.guestDetail}</p>}
      {user?.unclaimed && <Unclaimed of={user} />}
      {problem && <FormerContact of={id} />}
      <Rows
        title={text.areas.orders}
        span={user ? 8 : 12}
        path={apiPath("/api/customers/{id}/orders", { id, size: 10 })}
        idOf={({ id }) => id}
        columns={[
          { title: text.order, cell: ({ id }) => <OrderLink id={id} /> },
          { title: text.placed, cell: ({ placedAt }) => <Since at={placedAt} /> },
          {
            title: text.wine,
            cell: (order) => <Items of={order} />,
          },
          {
            title: text.state,
            cell: (order) => <span class={`badge ${badgeOf(order)}`}>{stateOf(order)}</span>,
          },
          {
            title: words.story,
            cell: (order) => (
              <p class="wrapped-cell">
                {storyOf(order)} {order.placedBy && words.placedBy({ name: order.placedBy })}
              </p>
            ),
          },
          { title: text.total, cell: (order) => <OrderTotal of={order} />, isAmount: true },
        ]}
        none={words.noOrders}
        isPaged
      />
      {user && <CustomerRecord of={user} loaded={record} />}
      <Participations of={id} />
      {(user?.emailConfirmed || user?.unclaimed) && <PhoneOrder customer={user} />}
      {user && (
        <Rows
          title={text.emails}
          span={8}
          path={apiPath("/api/notifications", {
            ...(user.guest ? { customerId: id } : { recipient: user.email }),
            size: 10,
          })}
          idOf={({ id }) => id}
          columns={emailColumns.filter(({ title }) => title !== text.recipient)}
          none={text.noEmails}
          aside={
            <a href={`/console/emails?${new URLSearchParams({ q: user.email })}`}>{text.all}</a>
          }
        />
      )}
      <Coupons of={id} />
      {user && <UnpaidLimit of={id} />}
    </Board>
  );
}

const Items = ({ of: order }: { of: Order }) => (
  <>
    {itemTextsOf(order).map((item) => (
      <div class="wide-cell">{item}</div>
    ))}
  </>
);

function Participations({ of }: { of: string }) {
  const { data, isUnavailable } = useLoaded(
    apiPath("/api/customers/{id}/participations", { id: of }),
    () => POLL_MILLIS,
  );
  const entered = data?.filter((it) => !wasAbsent(it));
  const missed = data?.filter(wasAbsent) ?? [];
  return (
    <Section title={words.sales} span={8}>
      <ParticipationList of={entered ?? []} />
      {isUnavailable && <p role="status">{text.serviceUnavailable}</p>}
      {entered?.length === 0 && <p class="soft">{words.noSales}</p>}
      {missed.length > 0 && (
        <details>
          <summary>{words.notEntered({ count: missed.length })}</summary>
          <ParticipationList of={missed} />
        </details>
      )}
    </Section>
  );
}

const wasAbsent = (it: Participation) => !it.share && stepsOf(it).length === 0;

const ParticipationList = ({ of }: { of: Participation[] }) => (
  <ul class="stories">
    {of.map((it) => (
      <ParticipationSummary key={it.saleId} participation={it} />
    ))}
  </ul>
);

function ParticipationSummary({ participation }: { participation: Participation }) {
  const { saleId, name, opensAt, endsAt, share, requested, cancellationMessage, isOver } =
    participation;
  const steps = stepsOf(participation);
  const area = share ? "allocations" : "sales";
  const [verdict, look] = verdictOf(participation);
  const isUntouched = share && share.quantity > 0 && !share.declined && steps.length === 0;
  return (
    <li>
      <div class="row">
        <h3>{may(area) ? <a href={`/console/${area}/${saleId}`}>{name}</a> : name}</h3>
        <span class={`badge ${look}`}>{verdict}</span>
        <span class="soft">
          {words.opened({
            at: `${longDay(opensAt)} ${time(opensAt)}`,
            units: participation.quantity,
          })}
        </span>
      </div>
      {share && !share.removed && (
        <p>{words.offered({ units: share.quantity, due: deadline(endsAt) })}</p>
      )}
      {share?.removed && <p>{words.removed}</p>}
      {share?.declined && <p>{words.declined}</p>}
      {isUntouched && isOver && <p>{words.notTaken}</p>}
      {wasAbsent(participation) && <p>{words.noAttempt}</p>}
      {steps.map(({ story, order }) => (
        <p>
          {story} {order && <OrderLink id={order.id} />}
        </p>
      ))}
      {requested > 0 && (
        <p>{words.request({ requested, granted: participation.granted, isOver })}</p>
      )}
      {cancellationMessage && <p>{words.saleCancelled({ message: cancellationMessage })}</p>}
    </li>
  );
}

function Coupons({ of }: { of: string }) {
  const { data, isUnavailable } = useLoaded(
    apiPath("/api/customers/{id}/claims", { id: of }),
    () => 3 * POLL_MILLIS,
  );
  return (
    <Section title={text.areas.coupons} span={4}>
      <ul class="stories">
        {data?.map(({ name, validUntil, position, orderId, revoked }) => (
          <li>
            <h3>{name}</h3>
            <p>
              {orderId ? (
                <>
                  {words.couponUsed} <OrderLink id={orderId} />
                </>
              ) : revoked ? (
                words.couponRevoked({ day: day(validUntil) })
              ) : Date.parse(validUntil) < now() ? (
                words.couponEnded({ day: day(validUntil) })
              ) : position ? (
                words.couponAwaited({ position: ordinal(position) })
              ) : (
                words.couponValid({ day: day(validUntil) })
              )}
            </p>
          </li>
        ))}
      </ul>
      {isUnavailable && <p role="status">{text.serviceUnavailable}</p>}
      {data?.length === 0 && <p class="soft">{words.noCoupons}</p>}
    </Section>
  );
}
