import { useEffect, useState } from "preact/hooks";
import { messages } from "../messages";
import { now } from "./clock";

/** Seconds left until `to`, by the server's clock. */
export function useSecondsLeft(to: string | undefined): number {
  const end = to ? Date.parse(to) : 0;
  const left = () => Math.max(0, Math.ceil((end - now()) / 1000));
  const [seconds, setSeconds] = useState(left);

  useEffect(() => {
    // Each tick is timed to the next full second, so that the delays of late timers do not add up.
    let timer = 0;
    const tick = () => {
      setSeconds(left());
      if (left() > 0) timer = window.setTimeout(tick, (end - now()) % 1000 || 1000);
    };
    tick();
    return () => clearTimeout(timer);
  }, [end]);

  return seconds;
}

const two = (part: number) => String(Math.floor(part)).padStart(2, "0");

/** Large digits. Screen readers do not announce each second; see `announce`. */
export function Countdown({ seconds, late = false }: { seconds: number; late?: boolean }) {
  const days = Math.floor(seconds / 86_400);
  const clock = [(seconds / 60) % 60, seconds % 60].map(two).join(":");
  return (
    <p class={late ? "number late" : "number"} role="timer">
      {days > 0 && (
        <>
          {days}
          <small>{messages.days({ count: days })}</small>
        </>
      )}
      {seconds >= 3600 && `${two((seconds / 3600) % 24)}:`}
      {clock}
    </p>
  );
}
