import type { Quote } from "../../common/api";
import { money } from "../../common/format";
import { localized } from "../../common/language";
import { text } from "../text";

/** List items that say what a refund withholds, and which discount of the order is the reason. */
export function Withheld({ of: quote }: { of: Quote }) {
  const { savingLost, lostSavings = [], promoCodeLost, deliveryCostAdded } = quote;
  const savings = lostSavings.map((it) => `${localized(it.name)} (−${money(it.amount)})`);
  return (
    <>
      {savingLost > 0 && (
        <li>
          {text.withheld.saving({
            amount: money(savingLost),
            savings: savings.join(", ") || text.withheld.unnamedSaving,
          })}
        </li>
      )}
      {promoCodeLost > 0 && (
        <li>
          {text.withheld.promoCode({
            amount: money(promoCodeLost),
            discount: money(quote.promoCodeDiscount ?? promoCodeLost),
          })}
        </li>
      )}
      {deliveryCostAdded > 0 && (
        <li>{text.withheld.delivery({ amount: money(deliveryCostAdded) })}</li>
      )}
    </>
  );
}
