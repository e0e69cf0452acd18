import type { Order, OrderLine, Refund } from "./api";

export type BoughtLine = Omit<OrderLine, "amount" | "discount"> & {
  refunded: number;
  /** The part of the line that is not refunded, if there is one. */
  kept: OrderLine | undefined;
};

/** Returns the lines as they were paid for. `order.lines` lacks the units that were refunded. */
export const boughtLinesOf = ({ bought, lines }: Order): BoughtLine[] =>
  bought?.map((line) => ({
    ...line,
    kept:
      line.refunded < line.quantity
        ? lines.find(({ productId }) => productId === line.productId)
        : undefined,
  })) ?? lines.map((line) => ({ ...line, refunded: 0, kept: line }));

/** Whether every unit is refunded. The order's own amounts are then those before its last refund. */
export const isNothingKept = ({ bought }: Order) =>
  !!bought?.every(({ quantity, refunded }) => refunded === quantity);

export const sumOf = (refunds: Refund[], part: "amount" | "delivery") =>
  refunds.reduce((sum, refund) => sum + (refund[part] ?? 0), 0);
