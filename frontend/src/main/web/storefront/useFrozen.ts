import { useRef } from "preact/hooks";

/**
 * Returns the value, or while `isFrozen` the last one from before. Pages freeze an offer while the
 * customer's entry is in flight, because the push that says "sold out" can overtake a winner's
 * response.
 */
export function useFrozen<T>(value: T, isFrozen: boolean) {
  const last = useRef(value);
  if (!isFrozen) last.current = value;
  return last.current;
}
