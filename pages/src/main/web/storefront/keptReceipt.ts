import { member } from "../common/member";

const keyOf = (event: string) => `receipt:${event}:${member.get()?.id}`;

/**
 * The receipt that this browser got for the member's last entry to a sale event. It is evidence
 * against the shop, so only the member's own actions replace it.
 */
export const keptReceipt = (event: string) => localStorage.getItem(keyOf(event)) ?? undefined;

/** @param receipt absent to forget it */
export function keepReceipt(event: string, receipt: string | undefined) {
  if (receipt) localStorage.setItem(keyOf(event), receipt);
  else localStorage.removeItem(keyOf(event));
}

/** Keeps a receipt that the shop shows, unless this browser has one already. */
export const keepFirstReceipt = (event: string, receipt: string | undefined) =>
  keepReceipt(event, keptReceipt(event) ?? receipt);
