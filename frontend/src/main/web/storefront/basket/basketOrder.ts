import { useEffect } from "preact/hooks";
import type { NewOrder, Order } from "../../common/api";
import { hasEnded, isUnpaid } from "../../common/orderFacts";
import { createStore } from "../../common/store";
import { discardDraft } from "../checkoutDraft";
import { basket, changeQuantity, removeFromBasket } from "./basket";

type BasketOrder = { id: string; lines: NewOrder["lines"] };

const KEY = "basket-order";

const read = (): BasketOrder | null => JSON.parse(localStorage.getItem(KEY) ?? "null");

/** The order that was placed from the basket, until this browser has seen its outcome. */
export const basketOrder = createStore(read());

addEventListener("storage", () => basketOrder.set(read()));

export function setBasketOrder(order: BasketOrder | null) {
  localStorage.setItem(KEY, JSON.stringify(order));
  basketOrder.set(order);
}

export const quantityIn = ({ lines }: Pick<BasketOrder, "lines">, wineId: string) =>
  lines.find(({ productId }) => productId === wineId)?.quantity ?? 0;

/** Choosing an offline payment completes the checkout, although the money comes later. */
export const isInCheckout = (order: Order) => isUnpaid(order) && !order.offlinePayment;

/** Takes an order's wines out of the basket once they are bought. A failed order leaves them in. */
export function useBasketSettlement(order: Order | undefined) {
  useEffect(() => {
    const placed = read();
    if (!order || order.id !== placed?.id || isInCheckout(order)) return;
    setBasketOrder(null);
    if (hasEnded(order)) return;
    discardDraft();
    for (const { wine, quantity } of basket.get()) {
      const left = quantity - quantityIn(placed, wine.id);
      if (left > 0) changeQuantity(wine, left);
      else removeFromBasket(wine);
    }
  }, [order]);
}
