import type { SaleEvent } from "../../common/api";
import { secondsOf } from "../../common/format";

/** For so many seconds before an opening, entries are taken and ordered by lot. */
export const lotterySeconds = ({ safeguards }: SaleEvent) =>
  secondsOf(safeguards?.lotteryWindow ?? "PT1S");

/** The hash of the lottery's secret as this browser first saw it, so that a later change would show. */
export function announcedHash({ id, lotteryHash }: SaleEvent) {
  const key = `lottery:${id}`;
  if (lotteryHash && !localStorage.getItem(key)) localStorage.setItem(key, lotteryHash);
  return localStorage.getItem(key) ?? undefined;
}
