import { useEffect, useState } from "preact/hooks";
import type { Api, Order, Quote } from "./api";
import { apiPath } from "./apiPath";
import { retryWhileUnavailable } from "./postOnce";
import { call, problemOf, type Problem } from "./session";

type Result<T> = { quote?: T; problem?: Problem };

/**
 * Requests a quote whenever its key changes. Returns an empty object if there is no key, and while
 * the response has not arrived.
 */
export function useQuoted<T>(key: string | undefined, request: () => Promise<T>): Result<T> {
  const [result, setResult] = useState<Result<T> & { key: string }>();
  useEffect(() => {
    if (!key) return;
    let isCurrent = true;
    retryWhileUnavailable(request)
      .then(
        (quote) => ({ quote }),
        (error) => ({ problem: problemOf(error) }),
      )
      .then((it) => isCurrent && setResult({ key, ...it }));
    return () => void (isCurrent = false);
  }, [key]);
  return result && result.key === key ? result : {};
}

/** Requests a quote for the order without some of its bottles, unless `request` is undefined. */
export const useQuote = (
  order: Pick<Order, "id"> & Partial<Order>,
  request: Api["NewQuote"] | undefined,
): Result<Quote> =>
  useQuoted(request && JSON.stringify([order.id, order.total, order.status, request]), () =>
    call("POST", apiPath("/api/orders/{id}/quotes", { id: order.id }), { body: request! }),
  );

/** Whether the rest of a paid order would lose benefits that are worth as much as the bottles. */
export const refundsNothing = ({ refund, discountLost, deliveryCostAdded }: Quote) =>
  refund === 0 && discountLost + deliveryCostAdded > 0;
