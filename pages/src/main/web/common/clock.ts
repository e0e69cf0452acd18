/** The server's time, independent of this machine's clock. */

/** Limits of server time minus local time, in milliseconds. Each answer narrows them. */
let offsetMin = -Infinity;
let offsetMax = Infinity;

export function now(): number {
  return Date.now() + (Number.isFinite(offsetMin) ? (offsetMin + offsetMax) / 2 : 0);
}

/** @param serverTime of a moment between `sent` and `received`, in milliseconds */
export function observe(serverTime: number, sent: number, received: number) {
  const min = serverTime - received;
  const max = serverTime + 1 - sent;
  if (min > offsetMax || max < offsetMin) {
    // One of the two clocks has changed.
    [offsetMin, offsetMax] = [min, max];
  } else {
    offsetMin = Math.max(offsetMin, min);
    offsetMax = Math.min(offsetMax, max);
  }
}
