import type { Order } from "./api";

export const hasEnded = ({ status }: Order) =>
  ["STOCK_OUT", "TIMEOUT", "CANCELLED"].includes(status);

export const isUnpaid = ({ status }: Order) =>
  ["PENDING", "BACKORDERED", "NOTPAYED", "PAYING"].includes(status);

export const unitsOf = ({ lines }: Order) => lines.reduce((sum, { quantity }) => sum + quantity, 0);

export const bottlesOf = ({ lines }: { lines: { quantity: number; packSize?: number }[] }) =>
  lines.reduce((sum, { quantity, packSize = 1 }) => sum + quantity * packSize, 0);

/** Whether every item is refunded. The order's own amounts are then those before its last refund. */
export const isNothingKept = ({ items }: Order) =>
  items.length > 0 && items.every(({ quantity, refunded }) => refunded === quantity);

/** The units of a wine that remain outside the order's mixed cases. */
export const singlesOf = ({ items }: Order, line: { productId: string }) =>
  items.find(({ productId }) => productId === line.productId)?.kept ?? 0;

/** The order's number for customers: the last eight characters of its id. */
export const numberOf = ({ id }: Pick<Order, "id">) =>
  `${id.slice(-8, -4)} ${id.slice(-4)}`.toUpperCase();
