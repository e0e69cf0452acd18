import { user } from "../common/user";

const keyOf = (sale: string) => `receipt:${sale}:${user.get()?.id}`;

/**
 * The receipt that this browser got for the user's last entry to a sale. It is evidence
 * against the shop, so only the user's own actions replace it.
 */
export const storedReceipt = (sale: string) => localStorage.getItem(keyOf(sale)) ?? undefined;

/** @param receipt absent to forget it */
export function storeReceipt(sale: string, receipt: string | undefined) {
  if (receipt) localStorage.setItem(keyOf(sale), receipt);
  else localStorage.removeItem(keyOf(sale));
}

/** Keeps a receipt that the shop shows, unless this browser has one already. */
export const storeFirstReceipt = (sale: string, receipt: string | undefined) =>
  storeReceipt(sale, storedReceipt(sale) ?? receipt);
