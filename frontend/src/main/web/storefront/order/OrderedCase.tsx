import type { ComponentChildren } from "preact";
import { apiPath } from "../../common/apiPath";
import type { BoughtLine } from "../../common/bought";
import { amount, money, number } from "../../common/format";
import { localized } from "../../common/language";
import type { BoughtItems } from "../../common/orderItems";
import { useLoaded } from "../../common/useLoaded";
import { orderedTitleOf } from "../../common/wineTexts";
import { orderTexts, savingTexts } from "../../messages/later";
import { CasePicture } from "../shelf/MixedCases";

type Props = {
  of: BoughtItems["cases"][number];
  actionsOf: (wine: BoughtLine) => ComponentChildren;
  /** The actions on the whole case. */
  children: ComponentChildren;
};

/** A mixed case of an order, with the wines that it had when it was ordered. */
export function OrderedCase({ of: item, actionsOf, children }: Props) {
  const price = item.price * item.quantity;
  const cases = savingTexts.caseCount({ count: item.quantity });
  return (
    <li class="line ordered-case">
      <OrderedCasePicture id={item.caseId} />
      <div>
        <p class="name">{localized(item.name)}</p>
        <p class="soft">
          {cases}
          {price < item.amount && `, ${savingTexts.afterSaving({ price: money(price) })}`}
        </p>
        {item.refunded > 0 && <p>{orderTexts.order.unitsRefunded({ units: cases })}</p>}
        {children}
        <ul class="case-contents">
          {item.wines.map((wine) => (
            <li key={wine.productId}>
              <a href={`/products/${wine.productId}`}>
                {number(wine.quantity)} × {orderedTitleOf(wine)}
              </a>
              {actionsOf(wine)}
            </li>
          ))}
        </ul>
      </div>
      {item.amount > 0 && <span>{amount(item.amount)}</span>}
    </li>
  );
}

export function OrderedCasePicture({ id }: { id: string }) {
  const { data } = useLoaded(apiPath("/api/mixed-cases/{id}", { id }));
  return data ? <CasePicture of={data} /> : <span class="label-to-come" />;
}
