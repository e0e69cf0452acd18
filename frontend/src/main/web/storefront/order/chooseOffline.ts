import type { Order } from "../../common/api";
import { apiPath, type BodyOf } from "../../common/apiPath";
import { repeatWhileAway } from "../../common/postOnce";
import { call, isRefusal, Refused } from "../../common/session";
import { shop } from "../../common/shop";

const PATH = "/api/orders/{id}/payment-method";

/** Chooses a payment at pick-up or by transfer. */
export async function chooseOffline({ id }: Order, chosen: BodyOf<"PUT", typeof PATH>) {
  const body = { termsVersion: shop.terms, ...chosen };
  try {
    await repeatWhileAway(() => call("PUT", apiPath(PATH, { id }), { body }));
  } catch (error) {
    // Here the pause bars only these payment methods, and not all orders.
    throw isRefusal(error, "ORDERING_PAUSED")
      ? new Refused({ ...error.problem, code: "OFFLINE_PAYMENT_PAUSED" })
      : error;
  }
}
