import type { Api } from "../../common/api";
import { OrderLink } from "../order/OrdersPage";
import { text } from "../text";

const words = text.pos.taking;

export const affectsCustomers = (taking: Api["PosSaleSources"] | undefined) =>
  !!taking &&
  (taking.unpaidOrders.length > 0 ||
    taking.paidOrders.length > 0 ||
    taking.sales.some(({ promised }) => promised));

/** Lists where the bottles of a sale at the POS come from. */
export const PosSaleSources = ({ of: taking }: { of: Api["PosSaleSources"] }) => (
  <ul class="preview">
    {taking.free > 0 && <li>{words.free({ quantity: taking.free })}</li>}
    {taking.sales.map(({ quantity, promised }) => (
      <li>{(promised ? words.promised : words.sale)({ quantity })}</li>
    ))}
    {taking.unpaidOrders.map(({ orderId, quantity }) => (
      <li>
        {words.unpaid({ quantity })} <OrderLink id={orderId} />
      </li>
    ))}
    {taking.paidOrders.map(({ orderId, quantity }) => (
      <li>
        {words.paid({ quantity })} <OrderLink id={orderId} />
      </li>
    ))}
    {taking.unknown > 0 && <li>{words.unknown({ quantity: taking.unknown })}</li>}
  </ul>
);
