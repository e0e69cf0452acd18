import { DateTime } from "luxon";
import { now } from "../common/clock";
import { shop } from "../common/shop";

const inShopZone = (iso: string) => DateTime.fromISO(iso, { zone: shop.zone });

/** Formats an instant in the shop's time zone, as a `datetime-local` field expects it. */
export const minuteOf = (at: string) => inShopZone(at).toISO()!.slice(0, 16);

/**
 * Returns the instant of a time that was typed into a form, in the shop's time zone. When the clocks
 * change, a time that they skip moves forward with them, and one that they repeat is the earlier one.
 */
export function instantOf(input: string): string {
  const readings = inShopZone(input).getPossibleOffsets();
  return new Date(Math.min(...readings.map((it) => it.toMillis()))).toISOString();
}

/** Like `instantOf`, but keeps an unchanged time. The field has no seconds, so it would move. */
export const instantOr = (stored: string | undefined, input: string) =>
  stored && minuteOf(stored) === input ? stored : instantOf(input);

/** Returns the same time of day, some days after a typed time. */
export const daysAfter = (input: string, days: number) =>
  new Date(Date.parse(`${input}Z`) + days * 86_400_000).toISOString().slice(0, 16);

export const thisMinute = () => minuteOf(new Date(now()).toISOString());

/** Returns today's date in the shop's time zone, as a `date` field expects it. */
export const thisDay = () => thisMinute().slice(0, 10);

/** Returns 18:00 in some days, which forms propose for the start or the end of a sale. */
export const eveningIn = (days: number) => daysAfter(`${thisDay()}T18:00`, days);
