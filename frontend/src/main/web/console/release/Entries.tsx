import { apiPath, entered } from "../../common/apiPath";
import { now } from "../../common/clock";
import { day, deadline, isSameDay, seconds } from "../../common/format";
import { useQuery } from "../../common/router";
import { OrderLink } from "../order/OrdersPage";
import { Rows } from "../Rows";
import { Since } from "../Since";
import { text } from "../text";
import { CustomerLink } from "../customer/CustomerLink";
import { WineTitle } from "./ItemTable";

/** The API does not list the values of these fields, so an unknown one is shown as it is. */
const wordFor = (value: string, words: Record<string, string>) => words[value] ?? value;

/**
 * Lists the customers who have bottles set aside, with the time at which they got them and their
 * payment deadline.
 */
export const Holders = ({ of, productId }: { of: string; productId: string }) => (
  <Rows
    title={text.holders}
    span={5}
    path={apiPath("/api/sales/{id}/holders", { id: of, productId, size: 100 })}
    idOf={({ orderId }) => orderId}
    columns={[
      { title: text.place, cell: ({ number }) => number },
      { title: text.order, cell: ({ orderId }) => <OrderLink id={orderId} /> },
      { title: text.bottles, cell: ({ quantity }) => quantity, isAmount: true },
      { title: text.since, cell: ({ since }) => <Since at={since} />, isAmount: true },
      {
        title: text.payUntil,
        cell: ({ orderStatus, paymentDueAt }) =>
          orderStatus === "NOTPAYED" && paymentDueAt
            ? isSameDay(paymentDueAt, now())
              ? seconds(paymentDueAt)
              : deadline(paymentDueAt)
            : wordFor(orderStatus, text.orderStates),
        isAmount: true,
      },
    ]}
    none={text.noHolders}
  />
);

/** Lists the lots of a ballot that have got an order, in the draw or later. */
export const Winners = ({ of }: { of: string }) => (
  <Rows
    title={text.ballot.winners}
    path={apiPath("/api/sales/{id}/winners", { id: of, size: 25 })}
    idOf={({ orderId, productId }) => orderId + productId}
    columns={[
      { title: text.wine, cell: ({ productId }) => <WineTitle id={productId} /> },
      { title: text.place, cell: ({ place }) => place },
      { title: text.customer, cell: ({ customerId }) => <CustomerLink id={customerId} /> },
      { title: text.order, cell: ({ orderId }) => <OrderLink id={orderId} /> },
      { title: text.state, cell: ({ orderStatus }) => wordFor(orderStatus, text.orderStates) },
      { title: text.ballot.won, cell: ({ quantity }) => quantity, isAmount: true },
    ]}
    none={text.ballot.noWinners}
    isPaged
  />
);

/** Lists the entries to a release with the result that each customer got. */
export function Entries({ of }: { of: string }) {
  const [query, change] = useQuery();
  const outcome = query.get("outcome") ?? "";
  return (
    <Rows
      title={text.entries}
      path={apiPath("/api/sales/{id}/entries", {
        id: of,
        size: 25,
        ...entered(query, ["outcome"]),
      })}
      idOf={({ id }) => id}
      columns={[
        {
          title: text.at,
          cell: ({ at }) => `${isSameDay(at, now()) ? "" : `${day(at)} `}${seconds(at)}`,
        },
        { title: text.customer, cell: ({ customerId }) => <CustomerLink id={customerId} /> },
        { title: text.entryResult, cell: (entry) => wordFor(entry.outcome, text.entryOutcomes) },
        { title: text.place, cell: ({ number }) => number ?? "" },
        { title: text.order, cell: ({ orderId }) => orderId && <OrderLink id={orderId} /> },
      ]}
      none={text.noEntries}
      isPaged
      aside={
        <select
          class="input"
          aria-label={text.entryResult}
          value={outcome}
          onChange={({ currentTarget }) => change({ outcome: currentTarget.value, page: "" })}
        >
          <option value="">{text.all}</option>
          {Object.entries(text.entryOutcomes).map(([it, label]) => (
            <option value={it}>{label}</option>
          ))}
        </select>
      }
    />
  );
}
