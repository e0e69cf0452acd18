import { useRef } from "preact/hooks";
import type { Api, PriceQuote } from "../../common/api";
import { call } from "../../common/session";
import { useQuoted } from "../../common/useQuoted";
import { user } from "../../common/user";

/** The limit of a quote and of an order, `PriceRequest.LINES_MAX`. */
export const LINES_MAX = 100;

type Request = Api["PriceQuoteRequest"];

/**
 * Returns the quote for exactly this basket and customer. It is undefined until the response has
 * arrived, and if the request fails.
 *
 * @param subtotal the sum of the list prices on the page. A quote with another sum is ignored
 * @param isOrdering keeps the quote while an order starts the customer's session
 */
export function usePriceQuote(request: Request, subtotal: number, isOrdering = false) {
  const userId = user.use()?.id;
  const customer = useRef(userId);
  if (!isOrdering) customer.current = userId;
  const { lines, cases, deliveryCost = 0 } = request;
  const basket = JSON.stringify([lines, cases, subtotal, customer.current]);
  const isQuotable = lines.length > 0 && lines.length <= LINES_MAX;
  const { quote, problem } = useQuoted(isQuotable && [basket, request], () =>
    call("POST", "/api/price-quotes", { body: request }),
  );
  const last = useRef<{ basket: string; deliveryCost: number; quote: PriceQuote }>(undefined);
  if (quote?.subtotal === subtotal) last.current = { basket, deliveryCost, quote };
  const known = !problem && last.current?.basket === basket ? last.current : undefined;
  return {
    quote: known && withMoreDelivery(known.quote, deliveryCost - known.deliveryCost),
    isLoading: isQuotable && !quote && !problem,
  };
}

/** The placeholder while the same basket is quoted with another delivery. It keeps the savings. */
function withMoreDelivery(quote: PriceQuote, more: number): PriceQuote {
  if (more === 0) return quote;
  const changed = <T extends { total: number }>(it: T) => ({
    ...it,
    total: it.total + more,
    vat: 0,
  });
  return { ...changed(quote), promoCodes: quote.promoCodes.map(changed) };
}
