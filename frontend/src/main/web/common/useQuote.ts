import type { Api, Order, Quote } from "./api";
import { apiPath } from "./apiPath";
import { call } from "./session";
import { useQuoted, type Quoted } from "./useQuoted";

/** Requests a quote for the order without some of its bottles, unless `request` is undefined. */
export const useQuote = (
  order: Pick<Order, "id"> & Partial<Order>,
  request: Api["NewQuote"] | undefined,
): Quoted<Quote> =>
  useQuoted(request && [order.id, order.total, order.status, request], () =>
    call("POST", apiPath("/api/orders/{id}/quotes", { id: order.id }), { body: request! }),
  );

/** Whether the rest of a paid order would lose benefits that are worth as much as the bottles. */
export const refundsNothing = ({ refund, discountLost, deliveryCostAdded }: Quote) =>
  refund === 0 && (discountLost > 0 || deliveryCostAdded > 0);
