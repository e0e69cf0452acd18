import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { postOnce } from "../../common/postOnce";
import { Action } from "../Action";
import { Head, Table } from "../Board";
import { Section } from "../Section";
import { Since } from "../Since";
import { text } from "../text";
import { OrderLink, winesOf } from "./OrdersPage";
import { OrderState } from "./OrderState";
import { useUnitFields } from "./useUnitFields";

/** Lists the orders that replace bottles of an order. */
export function Replacements({ orders }: { orders: Order[] }) {
  if (orders.length === 0) return null;
  return (
    <Section title={text.replacements}>
      <Table label={text.replacements}>
        <Head titles={[text.order, text.wine, text.state, text.since]} />
        <tbody>
          {orders.map((it) => (
            <tr key={it.id}>
              <td>
                <OrderLink id={it.id} />
              </td>
              <td>{winesOf(it)}</td>
              <td>
                <OrderState of={it} />
              </td>
              <td>
                <Since at={it.placedAt} />
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
    </Section>
  );
}

/** Sends bottles of an order again, at no charge. */
export function ReplacementForm({ order, reload }: { order: Order; reload: () => Promise<void> }) {
  const { fields, lines, clear } = useUnitFields(order, text.toReplace);
  const replace = async () => {
    await postOnce(apiPath("/api/orders/{id}/replacements", { id: order.id }), { lines });
    clear();
    await reload();
  };
  return (
    <Action
      title={text.replace}
      button={text.replaceNow}
      successMessage={text.replaced}
      action={replace}
    >
      <p>{text.replaceDetail}</p>
      {fields}
    </Action>
  );
}
