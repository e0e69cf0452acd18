import { useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { delivery as text } from "../../messages/later";
import type { Order } from "../../common/api";
import { Failure } from "../../common/Failure";
import { getIfExists } from "../../common/getIfExists";
import { go } from "../../common/router";
import { useAction } from "../../common/useAction";
import { addToBasket, basket } from "../basket/basket";
import { orderedTitleOf, titleOf } from "../../common/wineTexts";

/** The wine of an order that has ended unpaid may have become a draft, which customers cannot read. */
const findWine = (id: string) => getIfExists(apiPath("/api/products/{id}", { id }));

/** Puts the wines of an order into the basket, at today's prices, as far as they are in stock. */
export function OrderAgain({ order }: { order: Order }) {
  const { isBusy, problem, run } = useAction();
  const [result, setResult] = useState<{ missing: string[]; hasAny: boolean }>();

  const fillBasket = async () => {
    const lines = await Promise.all(
      order.lines.map(async (line) => {
        const { productId, quantity } = line;
        const wine = await findWine(productId);
        const inStock = wine?.forSale ? Math.min(quantity, wine.available) : 0;
        return { wine, title: wine ? titleOf(wine) : orderedTitleOf(line), quantity, inStock };
      }),
    );
    for (const { wine, inStock } of lines) {
      if (!wine) continue;
      // Bottles that are already in the basket count towards the quantity, so that a second click
      // adds nothing.
      const there = basket.get().find((line) => line.wine.id === wine.id)?.quantity ?? 0;
      if (inStock > 0) addToBasket(wine, Math.max(0, inStock - there));
    }
    const missing = lines.filter((it) => it.inStock < it.quantity).map((it) => it.title);
    if (missing.length === 0) go("/basket");
    else setResult({ missing, hasAny: lines.some(({ inStock }) => inStock > 0) });
  };
  return (
    <>
      <button
        class="button"
        type="button"
        aria-disabled={isBusy}
        onClick={() => void run(fillBasket)}
      >
        {text.again}
      </button>
      <Failure of={problem} />
      {result && (
        <p class="notice" role="alert">
          {text.notAgain({ wines: result.missing.join("; ") })}{" "}
          {result.hasAny && <a href="/basket">{text.restInBasket}</a>}
        </p>
      )}
    </>
  );
}
