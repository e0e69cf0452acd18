import { messages } from "../messages";
import type { Api, FulfilmentTypes } from "../common/api";
import { money } from "../common/format";
import { useLoaded } from "../common/useLoaded";

export const costOfDelivery = (
  offered: FulfilmentTypes | Api["AgreedConditions"],
  subtotal: number,
) => (subtotal < (offered.deliveryFreeFrom ?? Infinity) ? (offered.deliveryCost ?? 0) : 0);

/**
 * Returns the delivery cost for this subtotal if the shop offers no pick-up, so that every order
 * has to pay it. Otherwise the cost is 0. In a shop with zones, a note says that it is an estimate.
 */
export function useDeliveryCost(subtotal: number) {
  const offered = useLoaded("/api/fulfilment").data;
  if (!offered || offered.pickup) return { cost: 0 };
  const cost = costOfDelivery(offered, subtotal);
  return {
    cost,
    freeFrom: offered.deliveryFreeFrom,
    note: offered.deliveryVaries && messages.fulfilment.estimate({ amount: money(cost) }),
  };
}
