import type { Api, Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { get } from "../../common/session";
import { retryWhenLimited } from "../../common/retryWhenLimited";

/** The other orders in an order's box. */
export type Box = Api["Box"];

export const ALONE: Box = { together: [], apart: [], full: false };

export const boxPathOf = (order: Order | undefined) =>
  order?.boxId && apiPath("/api/orders/{id}/box", { id: order.id });

export async function loadBox(order: Order): Promise<Box> {
  const path = boxPathOf(order);
  return path ? retryWhenLimited(() => get(path)) : ALONE;
}

/** Returns the order with the lines and items of all orders in its box merged into it. */
export function withBox(order: Order, { together }: Box): Order {
  const lines = new Map<string, Order["lines"][number]>();
  for (const line of [order, ...together].flatMap((it) => it.lines)) {
    const before = lines.get(line.productId)?.quantity ?? 0;
    lines.set(line.productId, { ...line, quantity: before + line.quantity });
  }
  const items = [order, ...together].flatMap((it) => it.items);
  return { ...order, lines: [...lines.values()], items };
}
