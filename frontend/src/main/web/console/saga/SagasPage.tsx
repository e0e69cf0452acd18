import type { Reason } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { number } from "../../common/format";
import { useQuery } from "../../common/router";
import { SearchForm, Select } from "../../common/SearchForm";
import { useLoaded } from "../../common/useLoaded";
import type { Saga, SagaState } from "../api";
import { Board } from "../Board";
import paths from "../paths.json";
import { Rows, type Column } from "../Rows";
import { Since } from "../Since";
import { text } from "../text";
import { OrderLink, winesOf } from "../order/OrdersPage";
import { useOrderSearch } from "../order/useOrderSearch";
import { Section } from "../Section";
import { SagaOverview } from "./SagaOverview";
import { StateName } from "./StateName";

const POLL_MILLIS = 2_000;
const FILTERS = ["state", "phase", "reason", "stuck"] as const;

const ORDER: Column<Saga>[] = [
  { title: text.order, cell: ({ orderId }) => <OrderLink id={orderId} /> },
  { title: text.wine, cell: winesOf },
];

const COLUMNS: Column<Saga>[] = [
  ...ORDER,
  {
    title: text.state,
    cell: (saga) => (
      <div class="row">
        <span class={`badge ${badgeOf(saga)}`}>
          <StateName state={saga.state} />
        </span>
        <span class="soft">
          {saga.reason ? text.reasons[saga.reason] : text.states[saga.state]}
        </span>
      </div>
    ),
  },
  { title: text.placed, cell: ({ createdAt }) => <Since at={createdAt} />, isAmount: true },
];

/** The service that has to reply to the pending command. */
export const waitsFor = ({ pendingCommand }: Saga) =>
  pendingCommand
    ? pendingCommand.step.endsWith("coupon")
      ? "coupon-service"
      : "product-service"
    : "order-service";

export const Stuck = ({ span }: { span: number }) => (
  <Rows
    title={text.stuckOrders}
    span={span}
    path={apiPath("/api/sagas", { stuck: true, size: 5 })}
    idOf={({ orderId }) => orderId}
    columns={[
      ...ORDER,
      {
        title: text.waitsFor,
        cell: (saga) =>
          saga.paused ? text.paused : `${waitsFor(saga)}${text.colon} ${text.states[saga.state]}`,
      },
      { title: text.since, cell: ({ since }) => <Since at={since} />, isAmount: true },
      {
        title: text.requestedAt,
        cell: ({ pendingCommand }) => number(pendingCommand?.attempts ?? 0),
        isAmount: true,
      },
    ]}
    none={text.noneStuck}
    aside={<a href={`${paths.sagas}?stuck=true`}>{text.all}</a>}
  />
);

/** The live view of all sagas. Only a search reads the history. */
export function SagasPage() {
  const [query] = useQuery();
  return (
    <Board title={text.areas.sagas}>
      <SearchForm label={text.find} hint={text.findOrder}>
        <Select
          name="state"
          label={text.state}
          options={[["", text.anyState], ...(Object.entries(text.states) as [SagaState, string][])]}
        />
        <Select
          name="phase"
          label={text.saga.phase}
          options={[["", text.saga.anyPhase], ...Object.entries(text.saga.phases)]}
        />
        <Select
          name="reason"
          label={text.reason}
          options={[["", text.anyReason], ...(Object.entries(text.reasons) as [Reason, string][])]}
        />
        <label class="check">
          <input type="checkbox" name="stuck" value="true" checked={query.has("stuck")} />
          <span>{text.onlyStuck}</span>
        </label>
      </SearchForm>
      {["q", "page", ...FILTERS].some((name) => query.has(name)) ? (
        <SearchResults />
      ) : (
        <>
          <LiveOverview />
          <InPhase phase="COMPENSATED" />
          <Stuck span={12} />
          <InPhase phase="COMPENSATING" />
          <InPhase phase="RUNNING" />
        </>
      )}
    </Board>
  );
}

function LiveOverview() {
  const summary = useLoaded("/api/sagas/summary", () => POLL_MILLIS);
  const pending = useLoaded("/api/orders/pending", () => POLL_MILLIS);
  return (
    <Section
      title={text.saga.machine}
      aside={<a href={`${paths.sagas}?page=0`}>{text.saga.history}</a>}
    >
      <SagaOverview
        summary={summary.data}
        pending={pending.data?.orders}
        hrefOf={(state) =>
          state === "ORDER_PENDING"
            ? `${paths.orders}?status=PENDING`
            : `${paths.sagas}?state=${state}`
        }
      />
      {(summary.isUnavailable || pending.isUnavailable) && (
        <p role="status">{text.serviceUnavailable}</p>
      )}
    </Section>
  );
}

const InPhase = ({ phase }: { phase: keyof typeof text.saga.phases }) => (
  <Rows
    title={text.saga.phases[phase]}
    path={apiPath("/api/sagas", { phase, size: 5 })}
    idOf={({ orderId }) => orderId}
    columns={COLUMNS}
    none={text.saga.none}
    aside={<a href={`${paths.sagas}?phase=${phase}`}>{text.all}</a>}
  />
);

function SearchResults() {
  const search = { size: 25, ...useOrderSearch([...FILTERS]) };
  return (
    <Rows
      title={text.areas.sagas}
      path={apiPath("/api/sagas", search)}
      idOf={({ orderId }) => orderId}
      columns={COLUMNS}
      none={text.noOrders}
      isPaged
    />
  );
}

const badgeOf = ({ stuckReason, state }: Saga) =>
  stuckReason
    ? "warning"
    : state === "ORDER_PAID"
      ? "success"
      : state === "ORDER_CANCELED"
        ? "ended"
        : "";
