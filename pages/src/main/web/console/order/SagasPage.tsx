import type { Reason } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { number } from "../../common/format";
import { useQuery } from "../../common/router";
import { SearchForm, Select } from "../../common/SearchForm";
import type { Saga, SagaState } from "../api";
import { Board } from "../Board";
import paths from "../paths.json";
import { Rows, type Column } from "../Rows";
import { Since } from "../Since";
import { text } from "../text";
import { OrderLink, winesOf } from "./OrdersPage";
import { useOrderSearch } from "./useOrderSearch";

const ORDER: Column<Saga>[] = [
  { title: text.order, cell: ({ orderId }) => <OrderLink id={orderId} /> },
  { title: text.wine, cell: winesOf },
];

/** The service that has to reply to the pending command. */
export const waitsFor = ({ pendingCommand }: Saga) =>
  pendingCommand
    ? pendingCommand.step === "apply-coupon"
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
        title: text.asked,
        cell: ({ pendingCommand }) => number(pendingCommand?.attempts ?? 0),
        isAmount: true,
      },
    ]}
    none={text.noneStuck}
    aside={<a href={`${paths.sagas}?stuck=true`}>{text.all}</a>}
  />
);

/** The orders as the orchestrator sees them. A saga ends when its order is paid or cancelled. */
export function SagasPage() {
  const [query] = useQuery();
  const search = { size: 25, ...useOrderSearch(["state", "reason", "stuck"]) };
  return (
    <Board title={text.areas.sagas}>
      <SearchForm label={text.find} hint={text.findOrder}>
        <Select
          name="state"
          label={text.state}
          options={[["", text.anyState], ...(Object.entries(text.states) as [SagaState, string][])]}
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
      <Rows
        title={text.areas.sagas}
        path={apiPath("/api/sagas", search)}
        idOf={({ orderId }) => orderId}
        columns={[
          ...ORDER,
          {
            title: text.state,
            cell: (saga) => (
              <>
                <span class={`badge ${lookOf(saga)}`}>{text.states[saga.state]}</span>
                {saga.reason && <span class="soft"> {text.reasons[saga.reason]}</span>}
              </>
            ),
          },
          {
            title: text.placed,
            cell: ({ createdAt }) => <Since at={createdAt} />,
            isAmount: true,
          },
        ]}
        none={text.noOrders}
        isPaged
      />
    </Board>
  );
}

const lookOf = ({ stuckReason, state }: Saga) =>
  stuckReason
    ? "warning"
    : state === "ORDER_PAID"
      ? "success"
      : state === "ORDER_CANCELED"
        ? "ended"
        : "";
