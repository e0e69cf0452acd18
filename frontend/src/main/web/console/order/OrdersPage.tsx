import type { ComponentChildren } from "preact";
import type { Order, OrderItem } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { isNothingKept, numberOf } from "../../common/orderFacts";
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
import { WineTitle } from "./WineTitle";

/** The last eight characters of an order's id, as customers see it. */
export const shortId = (id: string) => numberOf({ id });

type Line = Saga["lines"][number];

/** An order, or anything else that lists wines, such as a saga or a refund. */
type WithWines = Order | { lines: Line[] };

const joined = (parts: ComponentChildren[]) => parts.flatMap((it, at) => (at ? [", ", it] : [it]));

const counted = (of: { productId?: string; name?: string }, count: number, ordered = count) => (
  <>
    <WineTitle of={of} /> × {count}
    {count < ordered && ` (${text.ordered({ count: ordered })})`}
  </>
);

/**
 * Describes each item that an order still has, or that was bought if all are refunded. A mixed case
 * has its wines in brackets.
 */
export function itemTextsOf(order: WithWines) {
  if (!("items" in order))
    return order.lines.map((it) => counted(it, it.left ?? it.quantity, it.quantity));
  const countOf = ({ quantity, refunded }: Pick<OrderItem, "quantity" | "refunded">) =>
    isNothingKept(order) ? quantity : quantity - refunded;
  return order.items.filter(countOf).map((item) => (
    <>
      {counted(item, countOf(item))}
      {item.wines && (
        <> ({joined(item.wines.filter(countOf).map((it) => counted(it, countOf(it))))})</>
      )}
    </>
  ));
}

export function winesOf(order: WithWines) {
  const items = itemTextsOf(order);
  return <>{items.length > 0 ? joined(items) : "–"}</>;
}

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
