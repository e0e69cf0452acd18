import type { PriceQuote } from "../../common/api";
import { money } from "../../common/format";
import { Savings } from "../../common/savings";
import { shop } from "../../common/shop";
import { orderTexts, savingTexts } from "../../messages/later";
import { IncludedVat } from "../IncludedVat";

const text = orderTexts.order;

type Props = {
  subtotal: number;
  quote: PriceQuote | undefined;
  discount: number;
  deliveryCost: number;
  total: number;
  vat: number | undefined;
  /** Undefined while the rate of the destination is not known. */
  vatPercent: number | undefined;
};

export const Sum = ({ subtotal, quote, discount, deliveryCost, total, vat, vatPercent }: Props) => (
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
      {shop.priceNote && <IncludedVat vat={vat} percent={vatPercent} format={money} />}
    </dl>
  </>
);
