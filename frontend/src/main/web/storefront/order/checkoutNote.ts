import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { cachedResponse } from "../../common/useLoaded";

/** The key in the tab's storage. */
export const noteOf = (orderId: string) => `checkout:${orderId}`;

/**
 * Notes that this tab leaves for the payment provider's page. The note has the order's wines, so
 * that the page to which the customer returns need not load them again (see `usePayment`).
 */
export function storeCheckoutNote({ id, lines }: Order) {
  const wines = lines.map((it) =>
    cachedResponse(apiPath("/api/products/{id}", { id: it.productId })),
  );
  sessionStorage.setItem(noteOf(id), JSON.stringify(wines.filter(Boolean)));
}
