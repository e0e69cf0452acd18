import { useEffect, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import { ClosedNotice, holidays } from "../../common/closure";
import { money } from "../../common/format";
import { Page } from "../../common/Page";
import { Label } from "../../common/pictures";
import { useLoaded } from "../../common/useLoaded";
import { Quantity } from "../Quantity";
import { basket, changeQuantity, removeFromBasket, type BasketLine } from "./basket";
import { Checkout } from "./Checkout";
import { titleOf } from "../../common/wineTexts";
import { PerLitre } from "../../common/Price";

/** The basket with its checkout. It reserves no stock, so there is no countdown. */
export function BasketPage() {
  const lines = basket.use();
  const isClosed = holidays.use()?.closed;
  const [refusals, setRefusals] = useState(0);
  const text = orderTexts.basket;
  // The new key after a refusal makes each line load its stock again.
  const list = (
    <ul class="lines" key={refusals}>
      {lines.map((line) => (
        <Line key={line.wine.id} line={line} />
      ))}
    </ul>
  );
  return (
    <Page title={text.title} class="order basket">
      <h1>{text.title}</h1>
      {lines.length === 0 ? (
        <p>
          {text.empty} <a href="/">{orderTexts.orders.showWines}</a>
        </p>
      ) : isClosed ? (
        <>
          {list}
          <ClosedNotice />
        </>
      ) : (
        <Checkout lines={lines} onRefused={() => setRefusals((count) => count + 1)}>
          {list}
        </Checkout>
      )}
    </Page>
  );
}

function Line({ line: { wine, quantity } }: { line: BasketLine }) {
  const { data, problem } = useLoaded(apiPath("/api/products/{id}", { id: wine.id }), () => 10_000);
  // The checkout adds up the prices in the basket, which may be weeks old.
  useEffect(() => {
    if (data && data.price !== wine.price) changeQuantity(data, quantity);
  }, [data]);
  const isDeleted = problem?.code === "PRODUCT_NOT_FOUND";
  const now = data ?? (isDeleted ? { ...wine, available: 0, forSale: false } : wine);
  const text = orderTexts.basket;
  return (
    <li class="line">
      <Label of={now} />
      <div class="stack">
        <a class="name" href={`/products/${wine.id}`}>
          {titleOf(now)}
        </a>
        <div class="row">
          <Quantity
            id={`quantity-${wine.id}`}
            label={now.packSize > 1 ? messages.wine.packs : messages.wine.quantity}
            value={quantity}
            available={now.available}
            onChange={(next) => changeQuantity(now, next)}
          />
          <button class="link" type="button" onClick={() => removeFromBasket(wine)}>
            {text.remove}
          </button>
        </div>
      </div>
      <span>
        {money(now.price * quantity)}
        <PerLitre price={now.price} of={now} />
      </span>
    </li>
  );
}
