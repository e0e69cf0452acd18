import type { Api, Order, PaymentSession } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { retryWhileUnavailable } from "../../common/postOnce";
import { go } from "../../common/router";
import { UnavailableError, call, isRejection, expectedTotalKey } from "../../common/session";
import { shop } from "../../common/shop";
import { storeCheckoutNote } from "./checkoutNote";

/**
 * The request is retried this often, because all winners of a release press the button within
 * seconds.
 */
const ATTEMPTS = 6;

/** No money moves yet, so the request can be retried if the provider is too busy. */
export const startSession = ({ id }: Pick<Order, "id">, chosen: Api["Start"] = {}) =>
  retryWhileUnavailable(async () => {
    try {
      const body = { termsVersion: shop.terms, ...chosen };
      return await call("POST", apiPath("/api/orders/{id}/payment-sessions", { id }), { body });
    } catch (error) {
      const isBusy = isRejection(error, "PAYMENT_UNAVAILABLE");
      throw isBusy ? new UnavailableError(error.retryAfter) : error;
    }
  }, ATTEMPTS);

/** Opens the payment provider's page, or the shop's own if the provider's script needs one. */
export function redirectTo({ url, amount }: PaymentSession, order: Order) {
  sessionStorage.setItem(expectedTotalKey(order.id), `${amount}`);
  storeCheckoutNote(order);
  go(url);
}
