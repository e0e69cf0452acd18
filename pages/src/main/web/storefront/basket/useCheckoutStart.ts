import { useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { isLoggedIn } from "../../common/session";
import { shop } from "../../common/shop";
import { useLoaded, type Loaded } from "../../common/useLoaded";

const isSettled = ({ data, problem }: Loaded<unknown>) => !!(data ?? problem);

/**
 * Loads what the shop offers, and what the customer's recent orders say about the next one. If a
 * request is refused, the checkout goes without its answer, and the order's page asks for the rest.
 */
export function useCheckoutStart() {
  // An account that the checkout creates has nothing to load.
  const [isMember] = useState(isLoggedIn);
  const options = useLoaded("/api/checkout");
  const orders = useLoaded(isMember ? apiPath("/api/orders", { size: 20 }) : undefined);
  // The fields find these answers in the cache, so they are complete when the button appears.
  const offered = useLoaded("/api/fulfilment");
  const rules = useLoaded("/api/addresses/rules");
  const addresses = useLoaded(isMember ? "/api/addresses" : undefined);

  const recent = orders.data?.content ?? [];
  const last = recent.find(({ fulfilment }) => fulfilment);
  const age = shop.ageToConfirm;
  return {
    isLoaded: [options, offered, rules, ...(isMember ? [orders, addresses] : [])].every(isSettled),
    stores: options.data?.stores,
    ways: options.data?.ways ?? [],
    lastFulfilment: last?.fulfilment,
    lastWay: last?.directPayment?.way,
    /** The shop's minimum age, if the customer has confirmed it with an earlier order. */
    confirmedAge: recent.some((it) => age && (it.confirmedAge ?? 0) >= age) ? age : undefined,
    /** An order that a customer may have lost sight of, and is about to place again. */
    unpaid: recent.find(
      ({ status, directPayment }) =>
        status === "PENDING" || (status === "NOTPAYED" && !directPayment),
    ),
  };
}
