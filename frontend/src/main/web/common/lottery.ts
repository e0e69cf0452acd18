import type { Sale } from "./api";
import { secondsOf } from "./format";

/**
 * The number of seconds before an opening during which entries are accepted and put in random
 * order.
 */
export const lotterySeconds = ({ safeguards }: Sale) =>
  secondsOf(safeguards?.lotteryWindow ?? "PT1S");

/** Whether the merchant has made the lottery longer than the second that every release has. */
export const isDrawn = (sale: Sale) => lotterySeconds(sale) > 1;

/**
 * Returns the hash of the lottery's secret as this browser first saw it, so that a later change
 * would be noticed.
 */
export function announcedHash({ id, lotteryHash }: Sale) {
  const key = `lottery:${id}`;
  if (lotteryHash && !localStorage.getItem(key)) localStorage.setItem(key, lotteryHash);
  return localStorage.getItem(key) ?? undefined;
}
