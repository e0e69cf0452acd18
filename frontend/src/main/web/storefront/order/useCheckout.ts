import { useMemo } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { pushedCheckouts } from "../../common/live";
import { useLoaded } from "../../common/useLoaded";

/**
 * Returns the checkout of an order. It is pushed together with the order, so that a thousand winners
 * do not request it at the same moment. Only a page that has missed the push loads it.
 */
export function useCheckout(id: string, isNeeded: boolean) {
  // The page keeps a pushed checkout if the connection is lost, or its fields would start again.
  const pushed = useMemo(() => pushedCheckouts.get(id), [id]);
  const isToLoad = isNeeded && !pushed;
  const { data, problem, isUnavailable } = useLoaded(
    isToLoad ? apiPath("/api/orders/{id}/checkout", { id }) : undefined,
  );
  return {
    checkout: pushed ?? data,
    problem,
    /** A checkout does not wait for retries, because a payment deadline is running. */
    isLoading: isToLoad && !data && !problem && !isUnavailable,
  };
}
