import type { Api } from "../../common/api";
import { number } from "../../common/format";
import { useLoaded } from "../../common/useLoaded";
import { Board, Head, Table } from "../Board";
import { OrderLink } from "../order/OrdersPage";
import paths from "../paths.json";
import { Section } from "../Section";
import { may } from "../staff";
import { useFirstRows } from "../stock/useFirstRows";
import { text } from "../text";
import { PosSale } from "./PosSale";

const words = text.pos;

/** Sales at the POS, and the paid orders that they have left without their bottles. */
export function PosPage() {
  const { data, isUnavailable, reload } = useLoaded("/api/products/shortages", () => 5_000);
  return (
    <Board title={text.areas.pos} action={may("stock") && <PosSale reload={reload} />}>
      <Section title={words.shortOrders}>
        {isUnavailable && <p role="status">{text.serviceUnavailable}</p>}
        {data && <p>{data.length > 0 ? words.decide : words.noneShort}</p>}
      </Section>
      {data?.map((it) => (
        <Shortage key={it.productId} {...it} />
      ))}
    </Board>
  );
}

function Shortage({ productId, name, missing, orders }: Api["StockShortage"]) {
  const { shown, more } = useFirstRows(orders);
  return (
    <Section
      title={name}
      aside={may("stock") && <a href={`${paths.stock}/${productId}`}>{text.receive}</a>}
    >
      <p class="notice warning">{words.missing({ missing })}</p>
      <Table label={name}>
        <Head titles={[text.order, words.paidFor, words.lacks]} />
        <tbody>
          {shown.map((order) => (
            <tr key={order.orderId}>
              <td>
                <OrderLink id={order.orderId} />
              </td>
              <td>{number(order.quantity)}</td>
              <td>{order.missing > 0 ? <b>{number(order.missing)}</b> : "–"}</td>
            </tr>
          ))}
        </tbody>
      </Table>
      {more}
    </Section>
  );
}
