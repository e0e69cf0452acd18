import { day, time } from "./format";
import { messages } from "../messages";
import type { Api } from "./api";
import { localized } from "./language";
import { createStore } from "./store";
import { useLoaded } from "./useLoaded";
import { useEffect } from "preact/hooks";

const POLL_MILLIS = 60_000;

/** The shop's present or next holidays. */
export const holidays = createStore<Api["HolidayView"] | undefined>(undefined);

/** Loads [holidays] once for each document. */
export function useHolidays() {
  const { data } = useLoaded("/api/holiday", (it) => it.holiday && POLL_MILLIS, true);
  useEffect(() => holidays.set(data), [data]);
}

/**
 * Tells customers until when the shop is closed, and why. Renders nothing while the shop is open.
 */
export function ClosedNotice() {
  const { closed, holiday } = holidays.use() ?? {};
  if (!closed || !holiday) return null;
  return (
    <p class="notice warning" role="status">
      <b>{messages.problems.SHOP_ON_HOLIDAY}</b>{" "}
      {messages.retry.from({ time: time(holiday.until), day: day(holiday.until) })}{" "}
      {localized(holiday.message)}
    </p>
  );
}
