import { money } from "../../common/format";
import { orderTexts } from "../../messages/later";

const text = orderTexts.order;

type Props = { subtotal: number; discount: number; deliveryCost: number; total: number };

export const Sum = ({ subtotal, discount, deliveryCost, total }: Props) => (
  <dl class="sum">
    <div>
      <dt>{orderTexts.basket.subtotal}</dt>
      <dd>{money(subtotal)}</dd>
    </div>
    {discount > 0 && (
      <div>
        <dt>{text.coupon}</dt>
        <dd>−{money(discount)}</dd>
      </div>
    )}
    {deliveryCost > 0 && (
      <div>
        <dt>{text.delivery}</dt>
        <dd>{money(deliveryCost)}</dd>
      </div>
    )}
    <div class="total">
      <dt>{text.total}</dt>
      <dd>{money(total)}</dd>
    </div>
  </dl>
);
