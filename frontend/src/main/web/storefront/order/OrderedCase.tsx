import type { ComponentChildren } from "preact";
import type { Api, OrderItem } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { amount, money, number } from "../../common/format";
import { useLoaded } from "../../common/useLoaded";
import { orderedTitleOf } from "../../common/wineTexts";
import { messages } from "../../messages";
import { orderTexts, savingTexts } from "../../messages/later";
import { CasePicture } from "../shelf/MixedCases";

type Props = {
  of: OrderItem;
  actionsOf: (wine: Api["OrderItemWine"]) => ComponentChildren;
  /** The actions on the whole case. */
  children: ComponentChildren;
};

/** A mixed case of an order, with the wines that it had when it was ordered. */
export function OrderedCase({ of: item, actionsOf, children }: Props) {
  const isOpened = item.kept + item.refunded < item.quantity;
  return (
    <li class="line ordered-case">
      <OrderedCasePicture id={item.caseId!} />
      <div>
        <p class="name">{orderedTitleOf(item)}</p>
        <p class="soft">
          {savingTexts.caseCount({ count: item.quantity })}
          {item.casePrice !== undefined &&
            `, ${savingTexts.eachAfterSaving({ count: item.quantity, price: money(item.casePrice) })}`}
        </p>
        {item.refunded > 0 && (
          <p>
            {orderTexts.order.unitsRefunded({
              units: savingTexts.caseCount({ count: item.refunded }),
            })}
          </p>
        )}
        {children}
        <ul class="case-contents">
          {item.wines!.map((wine) => (
            <li key={wine.productId}>
              <a href={`/products/${wine.productId}`}>
                {number(wine.quantity)} × {orderedTitleOf(wine)}
              </a>
              {isOpened && wine.refunded > 0 && (
                <p>
                  {orderTexts.order.unitsRefunded({
                    units: messages.units({ count: wine.refunded, pack: wine.packSize ?? 1 }),
                  })}
                </p>
              )}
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
