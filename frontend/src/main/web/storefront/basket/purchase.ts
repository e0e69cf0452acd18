import type { NewOrder, Order } from "../../common/api";
import { user } from "../../common/user";
import { hasEnded } from "../../common/orderFacts";
import { go } from "../../common/router";
import { isRejection } from "../../common/session";
import { storePaymentPlan, type PaymentPlan } from "../order/paymentPlan";
import { placeOrder } from "../order/placeOrder";
import { basketCases, isInStock, type BasketLine } from "./basket";
import { casesIn, quantityIn, setBasketOrder, type Contents } from "./basketOrder";
import { isCaseInStock } from "./cases";

/** Everything that the button of the checkout stands for. */
export type Purchase = { order: NewOrder; contents: Contents; plan: PaymentPlan };

/** For this many milliseconds after the click, a reload resumes a purchase that got no response. */
const RESUMES_WITHIN = 60_000;

/** The address to which the age check returns once it is passed. */
const AFTER_AGE_CHECK = "/basket?verified";

const storageKey = () => `purchase:${user.get()?.id}`;

const save = (purchase: Purchase, until: number) =>
  sessionStorage.setItem(storageKey(), JSON.stringify({ purchase, until }));

/**
 * Places the order and opens its page, which starts the payment (see `usePaymentPlan`). That page
 * replaces the basket in the history, so the back button leads from the provider to the order.
 *
 * @returns the order if the saga has rejected it
 */
export async function buy(purchase: Purchase): Promise<Order | undefined> {
  save(purchase, Date.now() + RESUMES_WITHIN);
  let order: Order;
  try {
    order = await placeOrder(purchase.order);
  } catch (error) {
    sessionStorage.removeItem(storageKey());
    if (!isRejection(error, "ADULT_CHECK_REQUIRED")) throw error;
    save(purchase, 0);
    go(`/adult-check?${new URLSearchParams({ then: AFTER_AGE_CHECK })}`);
    return undefined;
  }
  sessionStorage.removeItem(storageKey());
  if (hasEnded(order)) return order;
  storePaymentPlan(order.id, purchase.plan);
  go(`/orders/${order.id}`, "replace");
  setBasketOrder({ id: order.id, ...purchase.contents });
  return undefined;
}

/**
 * Returns the purchase that a reload or the age check has interrupted, if it goes on
 * without another click, which it does only while the basket is unchanged. It has the same
 * idempotency key as before, so it is placed only once.
 */
export function interruptedPurchase(lines: BasketLine[]) {
  const stored: { purchase: Purchase; until: number } | null = JSON.parse(
    sessionStorage.getItem(storageKey()) ?? "null",
  );
  if (!stored) return undefined;
  const isVerified = location.pathname + location.search === AFTER_AGE_CHECK;
  const { purchase, until } = stored;
  const { contents } = purchase;
  const cases = basketCases.get();
  const isUnchanged =
    lines.filter(isInStock).every(({ wine }) => quantityIn(contents, wine.id) > 0) &&
    contents.lines.every(({ productId, quantity }) =>
      lines.some((line) => line.wine.id === productId && line.quantity === quantity),
    ) &&
    cases.filter(isCaseInStock).every(({ mixedCase }) => casesIn(contents, mixedCase.id) > 0) &&
    (contents.mixedCases ?? []).every(({ caseId, quantity }) =>
      cases.some((line) => line.mixedCase.id === caseId && line.quantity === quantity),
    );
  return isUnchanged && (isVerified || Date.now() < until) ? purchase : undefined;
}
