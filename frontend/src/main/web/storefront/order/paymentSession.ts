import type { Api, Order, PaymentSession } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { repeatWhileAway } from "../../common/postOnce";
import { go } from "../../common/router";
import { Away, call, isRefusal, shownTotalKey } from "../../common/session";
import { shop } from "../../common/shop";
import { leaveNote } from "./checkoutNote";

/**
 * The request is retried this often, because all winners of a release press the button within
 * seconds.
 */
const ATTEMPTS = 6;

/** No money moves yet, so the request can be repeated if the provider is too busy. */
export const startSession = ({ id }: Pick<Order, "id">, chosen: Api["Start"] = {}) =>
  repeatWhileAway(async () => {
    try {
      const body = { termsVersion: shop.terms, ...chosen };
      return await call("POST", apiPath("/api/orders/{id}/payment-sessions", { id }), { body });
    } catch (error) {
      const isBusy = isRefusal(error, "PAYMENT_UNAVAILABLE");
      throw isBusy ? new Away(error.retryAfter) : error;
    }
  }, ATTEMPTS);

/** Opens the payment provider's page, or the shop's own if the provider's script needs one. */
export function leaveFor({ url, amount }: PaymentSession, order: Order) {
  sessionStorage.setItem(shownTotalKey(order.id), `${amount}`);
  leaveNote(order);
  go(url);
}
