import { useEffect } from "preact/hooks";
import type { NewOrder, Order } from "../../common/api";
import { hasEnded, isUnpaid } from "../../common/orderFacts";
import { createStore } from "../../common/store";
import { discardDraft } from "../checkoutDraft";
import { basket, basketCases, changeQuantity, removeFromBasket } from "./basket";
import { updateCase } from "./cases";

/** The items that an order has taken from the basket. Its `lines` are only the singles. */
export type Contents = { lines: NewOrder["lines"]; mixedCases?: NewOrder["cases"] };

type BasketOrder = Contents & { id: string };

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

export const casesIn = ({ mixedCases }: Contents, id: string) =>
  mixedCases?.find(({ caseId }) => caseId === id)?.quantity ?? 0;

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
    for (const { mixedCase, quantity } of basketCases.get())
      updateCase(mixedCase, quantity - casesIn(placed, mixedCase.id));
  }, [order]);
}
