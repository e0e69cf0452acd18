import { day, time } from "./format";
import { messages } from "../messages";
import type { Api } from "./api";
import { localized } from "./language";
import { createStore } from "./store";
import { useLoaded } from "./useLoaded";
import { useEffect } from "preact/hooks";

const PACE = 60_000;

/** The shop's present or next holidays. */
export const holidays = createStore<Api["ClosureView"] | undefined>(undefined);

/** Loads [holidays] once for each document. */
export function useHolidays() {
  const { data } = useLoaded("/api/closure", (it) => it.closure && PACE, true);
  useEffect(() => holidays.set(data), [data]);
}

/**
 * Tells customers until when the shop is closed, and why. Renders nothing while the shop is open.
 */
export function ClosedNotice() {
  const { closed, closure } = holidays.use() ?? {};
  if (!closed || !closure) return null;
  return (
    <p class="notice warning" role="status">
      <b>{messages.problems.SHOP_CLOSED}</b>{" "}
      {messages.retry.from({ time: time(closure.until), day: day(closure.until) })}{" "}
      {localized(closure.message)}
    </p>
  );
}
