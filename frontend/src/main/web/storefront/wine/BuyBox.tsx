import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { messages } from "../../messages";
import type { Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { money } from "../../common/format";
import { useLoaded } from "../../common/useLoaded";
import { addToBasket } from "../basket/basket";
import { Quantity } from "../Quantity";
import { useLaterPages } from "../useLaterPages";
import { useTotal } from "../useTotal";

const text = messages.wine;

/** Adds an available wine to the basket, and then leads there. The basket has the checkout. */
export function BuyBox({ wine }: { wine: Wine }) {
  const [quantity, setQuantity] = useState(1);
  const [isAdded, setAdded] = useState(false);
  const possible = Math.min(quantity, wine.available);
  const toBasket = useRef<HTMLAnchorElement>(null);
  // The link replaces the button that had the focus.
  useLayoutEffect(() => toBasket.current?.focus(), [isAdded]);
  const discounts = useLoaded(apiPath("/api/products/{id}/discounts", { id: wine.id })).data;
  const later = useLaterPages(isAdded || !!discounts?.length);

  return (
    <section class="buy-box" aria-label={text.buy}>
      <div class="row add">
        <Quantity
          id="quantity"
          label={wine.packSize > 1 ? text.packs : wine.packSize ? text.quantity : text.items}
          value={quantity}
          available={wine.available}
          onChange={(next) => {
            setQuantity(next);
            setAdded(false);
          }}
        />
        {isAdded ? (
          <a class="button primary" href="/basket" ref={toBasket}>
            {text.showBasket}
          </a>
        ) : (
          <button
            class="button primary"
            type="button"
            onClick={() => {
              addToBasket(wine, possible);
              setAdded(true);
            }}
          >
            {possible < quantity ? text.addFewer({ count: possible }) : text.addToBasket}
          </button>
        )}
      </div>
      <div role="status">{isAdded && <div class="notice success">{text.added}</div>}</div>
      <DeliveryCost wine={wine} quantity={possible} />
      {discounts && typeof later === "object" && <later.WineDiscounts of={discounts} wine={wine} />}
    </section>
  );
}

/** A cost that no order can avoid has to be shown together with the first price. */
function DeliveryCost({ wine, quantity }: { wine: Wine; quantity: number }) {
  const { total, delivery } = useTotal(
    [{ productId: wine.id, quantity, price: wine.price }],
    "list",
  );
  const { cost, note, freeFrom } = delivery;
  if (!cost && !note) return null;
  return (
    <p class="soft">
      <small>
        {text.withDelivery({ total: money(total) })}{" "}
        {note || (freeFrom && text.freeDelivery({ amount: money(freeFrom) }))}
      </small>
    </p>
  );
}
