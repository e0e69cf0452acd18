import type { NewOrder } from "../../common/api";
import { postOnce } from "../../common/postOnce";
import { shop } from "../../common/shop";

/**
 * Makes the API wait for the saga's decision. That usually comes at once, so the customer is
 * spared a page that only says "pending".
 */
const WAIT_FOR_OUTCOME = { Prefer: "wait=3" };

export const placeOrder = (order: NewOrder) =>
  postOnce("/api/orders", { ...order, termsVersion: shop.terms }, WAIT_FOR_OUTCOME);
