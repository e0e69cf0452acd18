import { useEffect } from "preact/hooks";
import type { Order, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { money } from "../../common/format";
import { Label } from "../../common/pictures";
import { PerLitre } from "../../common/Price";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import { Quantity } from "../Quantity";
import { changeQuantity, isInStock, removeFromBasket, updateWine, type BasketLine } from "./basket";
import { quantityIn } from "./basketOrder";

const text = orderTexts.basket;

const fieldIdOf = ({ id }: Wine) => `quantity-${id}`;

/** Returns whether the stock covers every line, and otherwise focuses the first that it does not. */
export function reportStock(lines: BasketLine[]) {
  const short = lines.find(({ wine, quantity }) => quantity > wine.available);
  if (short) document.getElementById(fieldIdOf(short.wine))!.focus();
  return !short;
}

/** @param order the unpaid order that has reserved these wines */
export const BasketLines = ({ lines, order }: { lines: BasketLine[]; order?: Order }) => (
  <ul class="lines">
    {lines.map((line) => (
      <Line key={line.wine.id} line={line} reserved={order ? quantityIn(order, line.wine.id) : 0} />
    ))}
  </ul>
);

function Line({ line, reserved }: { line: BasketLine; reserved: number }) {
  const { wine, quantity } = line;
  const { data, problem } = useLoaded(
    apiPath("/api/products/{id}", { id: wine.id }),
    ({ available }) =>
      // The bottles of an order that was just cancelled return within a moment.
      available < quantity && !reserved ? 3_000 : 10_000,
  );
  // The checkout uses the price and stock in the basket, which may be weeks old.
  useEffect(() => {
    if (data) updateWine(data);
    else if (problem?.code === "PRODUCT_NOT_FOUND") updateWine({ ...wine, forSale: false });
  }, [data, problem]);
  const isSoldOut = !reserved && !isInStock(line);
  return (
    <li class="line">
      <Label of={wine} />
      <div class="stack">
        <a class="name" href={`/products/${wine.id}`}>
          {titleOf(wine)}
        </a>
        {reserved ? (
          <p class="soft">{messages.units({ count: quantity, pack: wine.packSize })}</p>
        ) : (
          <div class="row">
            {isSoldOut ? (
              <p class="notice warning" role="status">
                {text.soldOut}
              </p>
            ) : (
              <Quantity
                id={fieldIdOf(wine)}
                label={wine.packSize > 1 ? messages.wine.packs : messages.wine.quantity}
                value={quantity}
                available={wine.available}
                onChange={(next) => changeQuantity(wine, next)}
              />
            )}
            <button class="link" type="button" onClick={() => removeFromBasket(wine)}>
              {text.remove}
            </button>
          </div>
        )}
      </div>
      {!isSoldOut && (
        <span>
          {money(wine.price * quantity)}
          <PerLitre price={wine.price} of={wine} />
        </span>
      )}
    </li>
  );
}
