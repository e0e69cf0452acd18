import { useEffect, useState } from "preact/hooks";
import type { Api, Order, Quote } from "./api";
import { apiPath } from "./apiPath";
import { retryWhileUnavailable } from "./postOnce";
import { call, problemOf, type Problem } from "./session";

type QuoteResult = { quote?: Quote; problem?: Problem };

/**
 * Requests a quote for the order without some of its bottles. Returns an empty object
 * if `request` is undefined, and while the response has not arrived.
 */
export function useQuote(
  order: Pick<Order, "id"> & Partial<Order>,
  request: Api["NewQuote"] | undefined,
): QuoteResult {
  const key = request && JSON.stringify([order.id, order.total, order.status, request]);
  const [result, setResult] = useState<QuoteResult & { key: string }>();
  useEffect(() => {
    if (!key) return;
    let isCurrent = true;
    retryWhileUnavailable(() =>
      call("POST", apiPath("/api/orders/{id}/quotes", { id: order.id }), { body: request }),
    )
      .then(
        (quote) => ({ quote }),
        (error) => ({ problem: problemOf(error) }),
      )
      .then((it) => isCurrent && setResult({ key, ...it }));
    return () => void (isCurrent = false);
  }, [key]);
  return result && result.key === key ? result : {};
}

/** Whether the rest of a paid order would lose benefits that are worth as much as the bottles. */
export const refundsNothing = ({ refund, discountLost, deliveryCostAdded }: Quote) =>
  refund === 0 && discountLost + deliveryCostAdded > 0;
