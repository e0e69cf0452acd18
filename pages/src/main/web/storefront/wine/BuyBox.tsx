import { useState } from "preact/hooks";
import { messages } from "../../messages";
import type { Wine } from "../../common/api";
import { addToBasket } from "../basket/basket";
import { BuyerRights } from "../BuyerRights";
import { Checkout } from "../Checkout";
import { logInFirst } from "../../common/member";
import { Price } from "../../common/Price";
import { Quantity } from "../Quantity";

/** The buttons to order an available wine, or to add it to the basket. */
export function BuyBox({ wine }: { wine: Wine }) {
  const [quantity, setQuantity] = useState(1);
  const [isAdded, setAdded] = useState(false);
  const text = messages.wine;
  const possible = Math.min(quantity, wine.available);

  return (
    <section class="buy-box stack" aria-label={text.buy}>
      <Price of={wine} />
      <Quantity
        id="quantity"
        label={wine.packSize > 1 ? text.packs : text.quantity}
        value={quantity}
        available={wine.available}
        onChange={(next) => {
          setQuantity(next);
          setAdded(false);
        }}
      />
      <Checkout
        lines={[{ wine, quantity: possible }]}
        {...(possible < quantity && {
          label: (amount: string) => text.orderFewer({ count: possible, amount }),
        })}
        onLogin={() => {
          addToBasket(wine, possible);
          logInFirst("/basket");
        }}
      />
      <p class="soft">{messages.checkout.promise}</p>
      <div class="row" role="status">
        {isAdded ? (
          <p>
            {text.added} <a href="/basket">{text.showBasket}</a>
          </p>
        ) : (
          <button
            class="button"
            type="button"
            onClick={() => {
              addToBasket(wine, possible);
              setAdded(true);
            }}
          >
            {text.addToBasket}
          </button>
        )}
      </div>
      <BuyerRights />
    </section>
  );
}
