import { useEffect, useRef, useState } from "preact/hooks";
import type { Api, PriceQuote } from "../../common/api";
import { retryWhileUnavailable } from "../../common/postOnce";
import { call, problemOf } from "../../common/session";
import { user } from "../../common/user";

/** The limit of a quote and of an order, `PriceRequest.LINES_MAX`. */
export const LINES_MAX = 100;

/**
 * Returns the quote for exactly this basket and customer. It is undefined until the response has
 * arrived, and if the request fails.
 *
 * @param subtotal the sum of the list prices on the page. A quote with another sum is ignored
 * @param isOrdering keeps the quote while an order starts the customer's session
 */
export function usePriceQuote(
  request: Api["PriceQuoteRequest"],
  subtotal: number,
  isOrdering: boolean,
) {
  const userId = user.use()?.id;
  const customer = useRef(userId);
  if (!isOrdering) customer.current = userId;
  const key = JSON.stringify([request, subtotal, customer.current]);
  const [result, setResult] = useState<{ key: string; quote: PriceQuote }>();
  useEffect(() => {
    if (request.lines.length === 0 || request.lines.length > LINES_MAX) return;
    let isCurrent = true;
    retryWhileUnavailable(async () => {
      if (!isCurrent) return;
      const quote = await call("POST", "/api/price-quotes", { body: request });
      if (isCurrent) setResult({ key, quote });
    }).catch(problemOf);
    return () => void (isCurrent = false);
  }, [key]);
  return result?.key === key && result.quote.subtotal === subtotal ? result.quote : undefined;
}
