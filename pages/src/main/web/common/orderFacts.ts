import type { Order, TimelineEntry } from "./api";

/**
 * Says what has become of the money of an ended order. It was never asked for, was only authorised,
 * is being returned, or has been returned. Some providers charge when they authorise.
 */
export function moneyOf(entries: TimelineEntry[]): "none" | "released" | "returning" | "returned" {
  const payments = entries.filter(({ step }) => step === "PAYMENT");
  if (payments.some(({ outcome }) => outcome === "ENDED")) return "returned";
  // The payment has three completed steps: authorised, stock committed, captured.
  const done = payments.filter(({ outcome }) => outcome === "DONE").length;
  return done === 0 ? "none" : done < 3 ? "released" : "returning";
}

/** Whether staff have recorded money for the order, so that no provider has a part in it. */
export const hasRecordedMoney = (entries: TimelineEntry[]) =>
  entries.some(({ step }) => step === "MONEY");

export const hasEnded = ({ status }: Order) =>
  ["STOCK_OUT", "TIMEOUT", "CANCELLED"].includes(status);

export const isUnpaid = ({ status }: Order) =>
  ["PENDING", "RESERVED", "NOTPAYED", "PAYING"].includes(status);

export const unitsOf = ({ lines }: Order) => lines.reduce((sum, { quantity }) => sum + quantity, 0);

export const bottlesOf = ({ lines }: { lines: { quantity: number; packSize?: number }[] }) =>
  lines.reduce((sum, { quantity, packSize = 1 }) => sum + quantity * packSize, 0);

/** The order's number for customers: the last eight characters of its id. */
export const numberOf = ({ id }: Pick<Order, "id">) =>
  `${id.slice(-8, -4)} ${id.slice(-4)}`.toUpperCase();
