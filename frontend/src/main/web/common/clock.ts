/** The server's time, independent of this machine's clock. */

/**
 * The lower and upper bound of the server's time minus the local time, in milliseconds. Each
 * response narrows the range.
 */
let offsetMin = -Infinity;
let offsetMax = Infinity;

export function now(): number {
  return Date.now() + (Number.isFinite(offsetMin) ? (offsetMin + offsetMax) / 2 : 0);
}

/**
 * Narrows the offset with the time in a response.
 *
 * @param serverTime the server's time at some moment between `sent` and `received`, in milliseconds
 */
export function observe(serverTime: number, sent: number, received: number) {
  const min = serverTime - received;
  const max = serverTime + 1 - sent;
  if (min > offsetMax || max < offsetMin) {
    // The new bounds contradict the old ones, so one of the two clocks was adjusted. The estimate
    // starts again.
    [offsetMin, offsetMax] = [min, max];
  } else {
    offsetMin = Math.max(offsetMin, min);
    offsetMax = Math.min(offsetMax, max);
  }
}
