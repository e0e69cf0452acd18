import { number } from "../../common/format";
import { itemsOf } from "../../common/sales";
import type { Allocation, AllocationItem, ListedShare } from "../api";
import { Table } from "../Board";
import { OrderLink } from "../order/OrdersPage";
import { WineTitle } from "../release/ItemTable";
import { text } from "../text";
import { Grant } from "./Grant";

const COLUMNS = ["quantity", "taken", "requested", "granted", "grantedManually"] as const;

/** The headings of a table that has a column for each wine. */
export const WineColumns = ({ items }: { items: AllocationItem[] }) => (
  <>
    {items.map(({ productId }) => (
      <th key={productId} scope="col" class="amount wine-column">
        {items.length > 1 ? <WineTitle id={productId} /> : text.bottles}
      </th>
    ))}
  </>
);

type Props = { allocation: Allocation; rows: ListedShare[]; reload: () => Promise<unknown> };

/** Who took what. One wine has a column for each figure, and several wines have one each. */
export const Shares = ({ allocation, rows, reload }: Props) => (
  <div class="shares">
    <Table label={text.allocation.whoTookWhat}>
      <thead>
        <tr>
          <th scope="col">{text.customer}</th>
          <th scope="col">{text.address}</th>
          {itemsOf(allocation).length > 1 ? (
            <WineColumns items={itemsOf(allocation)} />
          ) : (
            COLUMNS.map((name) => (
              <th scope="col" class="amount">
                {text.allocation.columns[name]}
              </th>
            ))
          )}
          <th scope="col">{text.areas.orders}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <Row key={row.customerId} of={row} rows={rows} allocation={allocation} reload={reload} />
        ))}
      </tbody>
    </Table>
  </div>
);

function Row({ of: row, allocation, rows, reload }: Props & { of: ListedShare }) {
  const words = text.allocation;
  const orders = new Map(
    itemsOf(row)
      .flatMap((it) => it.orders)
      .map((it) => [it.orderId, it.paid]),
  );
  const grant = (index: number) => {
    const item = itemsOf(allocation)[index]!;
    const { requested, granted } = itemsOf(row)[index]!;
    const quantity = Math.min(requested - granted, item.totals?.free ?? 0);
    return (
      row.email &&
      quantity > 0 && (
        <Grant {...{ allocation, item, rows, reload }} request={{ email: row.email, quantity }} />
      )
    );
  };
  return (
    <tr>
      <td>{row.name ?? text.hasLeft}</td>
      <td>{row.email}</td>
      {itemsOf(row).length > 1
        ? itemsOf(row).map((share, index) => (
            <td class="amount">
              {share.quantity > 0 ? words.takenOf(share) : "–"}
              {(["requested", "granted", "grantedManually"] as const)
                .filter((name) => share[name] > 0)
                .map((name) => (
                  <div class="soft">
                    {words.columns[name]}
                    {text.colon} {number(share[name])}
                  </div>
                ))}
              {grant(index)}
            </td>
          ))
        : COLUMNS.map((name) => (
            <td class="amount">
              {row[name] > 0 ? number(row[name]) : "–"}
              {name === "requested" && grant(0)}
            </td>
          ))}
      <td>
        {[...orders].map(([orderId, paid]) => (
          <div>
            <OrderLink id={orderId} /> {paid ? words.paid : words.unpaid}
          </div>
        ))}
        {itemsOf(row).some((it) => it.declined) && words.actions.DECLINED}
        {row.removed && <span class="badge ended">{words.notListed}</span>}
      </td>
    </tr>
  );
}
