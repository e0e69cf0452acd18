import { useEffect, useState } from "preact/hooks";
import { now } from "../common/clock";
import { day, isSameDay, seconds, time } from "../common/format";
import { text } from "./text";

const MINUTE = 60_000;

/** Formats a duration, such as "8 ms", "42 s" or "5 min". */
export function durationOf(milliseconds: number): string {
  if (milliseconds < 1000) return `${Math.max(0, Math.round(milliseconds))} ms`;
  if (milliseconds < MINUTE) return `${Math.floor(milliseconds / 1000)} s`;
  return text.minutes({ count: Math.floor(milliseconds / MINUTE) });
}

/**
 * Shows the time that has passed since `at`. After an hour it shows the time of day instead, or the
 * date for another day.
 */
export function Since({ at }: { at: string }) {
  const [current, setCurrent] = useState(now);
  const age = current - Date.parse(at);
  useEffect(() => {
    if (age > 60 * MINUTE) return;
    const timer = setInterval(() => setCurrent(now()), 1000);
    return () => clearInterval(timer);
  }, [age > 60 * MINUTE]);
  return (
    <time dateTime={at} title={seconds(at)}>
      {age < 60 * MINUTE
        ? durationOf(Math.max(age, 1000))
        : isSameDay(at, current)
          ? time(at)
          : day(at)}
    </time>
  );
}
