import { call } from "../common/session";
import { useQuoted } from "../common/useQuoted";
import { useDeliveryCost } from "./useDeliveryCost";

export type ChosenLine = { productId: string; quantity: number; price: number };

/** The sum of the prices on a page, which stands in for a quote until that has arrived. */
export const placeholderOf = (lines: { price: number; quantity: number }[]) =>
  lines.reduce((sum, { price, quantity }) => sum + price * quantity, 0);

/** A customer who steps through quantities sends one request. */
const DEBOUNCE_MILLIS = 200;

/**
 * Returns what these wines cost, with the delivery if every order has to pay it.
 *
 * @param prices `list` for the catalogue, with its discounts. `agreed` for a ballot or an
 *   allocation. `release` for a flash sale, whose visitors must not send a request each.
 */
export function useTotal(lines: ChosenLine[], prices: "list" | "agreed" | "release") {
  const subtotal = placeholderOf(lines);
  const delivery = useDeliveryCost(subtotal);
  const body = {
    lines: lines.map(({ price, ...line }) =>
      prices === "list" ? line : { ...line, unitPrice: price },
    ),
    deliveryCost: delivery.cost,
  };
  // The catalogue shows a total only where a delivery is unavoidable.
  const isQuoted = prices === "agreed" || (prices === "list" && (delivery.cost || delivery.note));
  const { quote } = useQuoted(
    isQuoted && lines.length > 0 && body,
    () => call("POST", "/api/price-quotes", { body }),
    DEBOUNCE_MILLIS,
  );
  return { total: quote?.total ?? subtotal + delivery.cost, delivery };
}
