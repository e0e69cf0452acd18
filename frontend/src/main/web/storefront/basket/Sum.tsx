import type { PriceQuote } from "../../common/api";
import { money } from "../../common/format";
import { Savings } from "../../common/savings";
import { orderTexts, savingTexts } from "../../messages/later";

const text = orderTexts.order;

type Props = {
  subtotal: number;
  quote: PriceQuote | undefined;
  discount: number;
  deliveryCost: number;
  total: number;
};

export const Sum = ({ subtotal, quote, discount, deliveryCost, total }: Props) => (
  <>
    {quote?.next && (
      <p class="next-discount">
        {savingTexts.next({ bottles: quote.next.bottles, percent: quote.next.percent })}
      </p>
    )}
    <dl class="sum">
      <div>
        <dt>{orderTexts.basket.subtotal}</dt>
        <dd>{money(subtotal)}</dd>
      </div>
      <Savings of={quote?.savings} />
      {discount > 0 && (
        <div>
          <dt>{text.promoCode}</dt>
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
  </>
);
