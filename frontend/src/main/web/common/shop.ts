import type { Api } from "./api";

/**
 * The seller's details and the shop's terms. This is the response of `GET /api/shop`, which the
 * server also writes into each page. `shopName` is what customers call the shop, and `name` is the
 * seller's legal name.
 */
export const shop = JSON.parse(document.documentElement.dataset["shop"]!) as Api["ShopView"];

/** Whether some customers can pay at pick-up or by transfer. */
export const canPayOffline = !!shop.paymentMethods?.some((method) => method !== "PROVIDER");

// The Content-Security-Policy forbids styles in the document, but lets a script set them.
for (const [name, value] of Object.entries(shop.colours ?? {})) {
  document.documentElement.style.setProperty(name, value);
}
