import type { Order } from "./api";

export const hasEnded = ({ status }: Order) =>
  ["STOCK_OUT", "TIMEOUT", "CANCELLED"].includes(status);

export const isUnpaid = ({ status }: Order) =>
  ["PENDING", "BACKORDERED", "NOTPAYED", "PAYING"].includes(status);

export const unitsOf = ({ lines }: Order) => lines.reduce((sum, { quantity }) => sum + quantity, 0);

export const bottlesOf = ({ lines }: { lines: { quantity: number; packSize?: number }[] }) =>
  lines.reduce((sum, { quantity, packSize = 1 }) => sum + quantity * packSize, 0);

/** The order's number for customers: the last eight characters of its id. */
export const numberOf = ({ id }: Pick<Order, "id">) =>
  `${id.slice(-8, -4)} ${id.slice(-4)}`.toUpperCase();
