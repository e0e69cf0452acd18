import type { Coupon, DiscountQuote } from "../common/api";

/** One of the customer's own coupons, or a quoted discount code. */
export type Promo = DiscountQuote & Partial<Coupon>;

/** The coupon's discount, calculated like in coupon-service. */
export function discountOf({ discount }: Promo, subtotal: number): number {
  const { type, value, max = Infinity } = discount;
  return type === "AMOUNT"
    ? Math.min(value, subtotal)
    : Math.min(Math.floor((subtotal * value) / 100), max);
}

/** Whether the coupon leaves nothing to pay for the wines. */
export const covers = (coupon: Promo | undefined, subtotal: number) =>
  !!coupon && discountOf(coupon, subtotal) >= subtotal;
