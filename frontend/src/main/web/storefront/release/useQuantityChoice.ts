import { useState } from "preact/hooks";
import type { Sale } from "../../common/api";
import { limitOf } from "../../common/openingOf";
import { usePersistentState } from "../usePersistentState";

export type QuantityChoice = { quantity: number; acceptsFewer: boolean };

/** What the customer wants from a release of one wine, within its minimum and its limit. */
export function useQuantityChoice(sale: Sale, pack: number) {
  /** The units of the paid order of a customer who has chosen to order more. */
  const [bought, setBought] = useState(0);
  const limit = limitOf(sale) - bought;
  const minimum = Math.min(Math.ceil((sale.minimumBottles || 1) / pack), limit);
  const [chosen, choose] = usePersistentState<QuantityChoice>(`quantity-choice:${sale.id}`, {
    quantity: 1,
    acceptsFewer: true,
  });
  const requested = { ...chosen, quantity: Math.max(minimum, Math.min(chosen.quantity, limit)) };
  return { requested, minimum, limit, choose, bought, setBought };
}
