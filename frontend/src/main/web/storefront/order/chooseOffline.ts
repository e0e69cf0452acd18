import type { Order } from "../../common/api";
import { apiPath, type BodyOf } from "../../common/apiPath";
import { retryWhileUnavailable } from "../../common/postOnce";
import { call, isRejection, RejectedError } from "../../common/session";
import { shop } from "../../common/shop";

const PATH = "/api/orders/{id}/payment-method";

/** Chooses a payment at pick-up or by transfer. */
export async function chooseOffline({ id }: Order, chosen: BodyOf<"PUT", typeof PATH>) {
  const body = { termsVersion: shop.terms, ...chosen };
  try {
    await retryWhileUnavailable(() => call("PUT", apiPath(PATH, { id }), { body }));
  } catch (error) {
    // Here the pause bars only these payment methods, and not all orders.
    throw isRejection(error, "ORDERING_PAUSED")
      ? new RejectedError({ ...error.problem, code: "OFFLINE_PAYMENT_PAUSED" })
      : error;
  }
}
