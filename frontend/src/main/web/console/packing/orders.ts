import { applies, isBlockedBy } from "../../common/actions";
import type { Order } from "../../common/api";
import { apiPath, type ParametersOf } from "../../common/apiPath";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { get } from "../../common/session";

export const benchOf = ({ id }: Order) => `/console/packing/${id}`;

export const slipOf = ({ id }: Order) => `/console/packing/slips?order=${id}`;

/** Whether the reader has bottles to pick for this order, and nothing holds it back. */
export const isForBench = ({ actions: { pack, makeReady, ship }, shipment }: Order) =>
  !shipment &&
  [pack, makeReady, ship].some(
    (it) => applies(it) && !isBlockedBy(it, "ORDER_ON_HOLD", "OWN_ORDER"),
  );

/** All orders that a search finds, page after page. */
export async function allOrders(search: ParametersOf<"/api/orders">): Promise<Order[]> {
  const all: Order[] = [];
  for (;;) {
    const path = apiPath("/api/orders", { ...search, size: 100, after: all.at(-1)?.id });
    const { content } = await retryWhenLimited(() => get(path));
    if (content.length === 0) return all;
    all.push(...content);
  }
}

/**
 * Returns the order to pack after this one. That is the next unpacked order or, if all are packed,
 * the next one in the list.
 */
export function nextOf(waiting: Order[], current?: Order): Order | undefined {
  const others = waiting.filter((it) => isForBench(it) && it.id !== current?.id);
  const later = others.filter((it) => !current || it.placedAt > current.placedAt);
  return [...later, ...others].find((it) => !it.packedAt) ?? later[0];
}

export const WAITING = apiPath("/api/orders", {
  scope: "all",
  status: "PREPARING",
  postponed: false,
  size: 100,
  exactTotal: false,
});
