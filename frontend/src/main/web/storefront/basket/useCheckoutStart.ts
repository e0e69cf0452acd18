import { useState } from "preact/hooks";
import { isLoggedIn } from "../../common/session";
import { useLoaded, type Loaded } from "../../common/useLoaded";

const isSettled = ({ data, problem }: Loaded<unknown>) => !!(data ?? problem);

/**
 * Loads what the shop offers, and what the customer's recent orders say about the next one. If a
 * request is rejected, the checkout goes without its response, and the order's page prompts for the rest.
 */
export function useCheckoutStart() {
  // An account that the checkout creates has nothing to load.
  const [isUser] = useState(isLoggedIn);
  const options = useLoaded("/api/checkout");
  const saved = useLoaded(isUser ? "/api/orders/saved-choices" : undefined);
  // The fields find these responses in the cache, so they are complete when the button appears.
  const offered = useLoaded("/api/fulfilment");
  const rules = useLoaded("/api/addresses/rules");
  const isSavedUnknown = isUser && !saved.data;

  return {
    // The checkout does not wait for retries of the saved choices.
    isLoaded:
      (!isUser || isSettled(saved) || saved.isUnavailable) &&
      [options, offered, rules].every(isSettled),
    stores: options.data?.stores,
    methods: options.data?.methods ?? [],
    addressRules: rules.data,
    saved: saved.data,
    isSavedUnknown,
  };
}
