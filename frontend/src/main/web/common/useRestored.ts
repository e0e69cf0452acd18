import { useEffect } from "preact/hooks";

/** Calls back when the browser restores the page from its back/forward cache, as it was left. */
export function useRestored(onRestored: () => void) {
  useEffect(() => {
    const listener = ({ persisted }: PageTransitionEvent) => persisted && onRestored();
    addEventListener("pageshow", listener);
    return () => removeEventListener("pageshow", listener);
  }, []);
}
