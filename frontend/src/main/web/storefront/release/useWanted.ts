import { useState } from "preact/hooks";
import type { Sale } from "../../common/api";
import { limitOf } from "../../common/openingOf";
import { useRemembered } from "../useRemembered";

export type Wanted = { quantity: number; acceptsFewer: boolean };

/** What the customer wants from a release of one wine, within its minimum and its limit. */
export function useWanted(sale: Sale, pack: number) {
  /** The units of the paid order of a customer who has chosen to order more. */
  const [bought, setBought] = useState(0);
  const limit = limitOf(sale) - bought;
  const minimum = Math.min(Math.ceil((sale.minimumBottles || 1) / pack), limit);
  const [chosen, choose] = useRemembered<Wanted>(`wanted:${sale.id}`, {
    quantity: 1,
    acceptsFewer: true,
  });
  const wanted = { ...chosen, quantity: Math.max(minimum, Math.min(chosen.quantity, limit)) };
  return { wanted, minimum, limit, choose, bought, setBought };
}
