import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { localized } from "../../common/language";
import { numberOf } from "../../common/orderFacts";
import { splitByCase } from "../../common/orderItems";
import { OrderTotal } from "../../common/OrderTotal";
import { SearchForm, Select } from "../../common/SearchForm";
import type { Saga } from "../api";
import { CustomerName } from "../customer/CustomerName";
import { Rows } from "../Rows";
import { text } from "../text";
import { Since } from "../Since";
import { Board } from "../Board";
import { OrderState } from "./OrderState";
import { useOrderSearch } from "./useOrderSearch";
import { useTitles } from "./lineTitles";

/** The last eight characters of an order's id, as customers see it. */
export const shortId = (id: string) => numberOf({ id });

type WithLines = { lines: Saga["lines"]; bought?: Saga["lines"] } & Pick<Order, "cases">;

/**
 * Describes each item that an order still has, or that was bought if all are refunded. A mixed case
 * has its wines in brackets.
 */
export function useItemTexts({ lines: kept, bought = [], cases }: WithLines) {
  const lines = kept.length > 0 ? kept : bought;
  const titleOf = useTitles(lines);
  const describe = (line: Saga["lines"][number]) => {
    const { quantity, left = quantity } = line;
    return `${titleOf(line) || text.wine} × ${left}${left < quantity ? ` (${text.ordered({ count: quantity })})` : ""}`;
  };
  const items = splitByCase({ lines, cases });
  return [
    ...items.cases.map(
      ({ name, quantity, wines }) =>
        `${localized(name)} × ${quantity} (${wines.map(describe).join(", ")})`,
    ),
    ...items.singles.map(describe),
  ];
}

const Wines = ({ of }: { of: WithLines }) => <>{useItemTexts(of).join(", ") || "–"}</>;

export const winesOf = (order: WithLines) => <Wines of={order} />;

export const OrderLink = ({ id }: { id: string }) => (
  <a href={`/console/orders/${id}`}>
    <code>{shortId(id)}</code>
  </a>
);

/** The orders of all customers, newest first. */
export function OrdersPage() {
  const search = {
    scope: "all",
    newestFirst: true,
    size: 25,
    ...useOrderSearch(["status"]),
  } as const;
  return (
    <Board title={text.areas.orders}>
      <SearchForm label={text.find} hint={text.findOrder}>
        <Select
          name="status"
          label={text.state}
          options={[["", text.anyState], ...Object.entries(text.orderStates)]}
        />
      </SearchForm>
      <Rows
        title={text.newestOrders}
        path={apiPath("/api/orders", search)}
        idOf={({ id }) => id}
        columns={[
          { title: text.order, cell: ({ id }) => <OrderLink id={id} /> },
          { title: text.customer, cell: ({ customerId }) => <CustomerName id={customerId} /> },
          { title: text.state, cell: (order) => <OrderState of={order} /> },
          { title: text.wine, cell: (order) => <div class="wide-cell">{winesOf(order)}</div> },
          { title: text.total, cell: (order) => <OrderTotal of={order} />, isAmount: true },
          { title: text.placed, cell: ({ placedAt }) => <Since at={placedAt} />, isAmount: true },
        ]}
        none={text.noOrders}
        isPaged
      />
    </Board>
  );
}
