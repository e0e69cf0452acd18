import type { Coupon, DiscountQuote, PriceQuote, Wine } from "../common/api";

/** One of the customer's own coupons, or a quoted discount code. */
export type Promo = Pick<DiscountQuote, "code" | "discount" | "minimumSubtotal"> &
  Partial<DiscountQuote & Coupon>;

/** The `subtotal` has the list prices, and each line's `amount` is what it costs after savings. */
export type Prices = {
  subtotal: number;
  lines: { wine: Wine; amount: number; fullPrice: boolean }[];
};

/** Without a quote, each line has its list price. */
export const pricesOf = (
  lines: { wine: Wine; quantity: number }[],
  quote?: PriceQuote,
): Prices => ({
  subtotal: lines.reduce((sum, { wine, quantity }) => sum + wine.price * quantity, 0),
  lines: lines.map(({ wine, quantity }) => ({
    wine,
    amount: wine.price * quantity,
    fullPrice: !wine.priceBefore,
    ...quote?.lines.find(({ productId }) => productId === wine.id),
  })),
});

/** Returns the lines to which a code applies. A selection without types and wines means all. */
export function eligibleLines({ wines, fullPriceOnly }: Promo, { lines }: Prices) {
  const types: string[] = wines?.types ?? [];
  const ids: string[] = wines?.productIds ?? [];
  const isSelected = ({ id, type }: Wine) =>
    types.length + ids.length === 0 || ids.includes(id) || types.includes(type);
  return lines.filter(({ wine, fullPrice }) => isSelected(wine) && (fullPrice || !fullPriceOnly));
}

/** The coupon's discount, calculated like in coupon-service. */
export function discountOf(promo: Promo, prices: Prices): number {
  const { type, value, max = Infinity } = promo.discount;
  const base = eligibleLines(promo, prices).reduce((sum, { amount }) => sum + amount, 0);
  return type === "AMOUNT"
    ? Math.min(value, base)
    : Math.min(Math.floor((base * value) / 100), max);
}

/** Whether the coupon leaves nothing to pay for the wines. */
export const covers = (coupon: Promo | undefined, prices: Prices) =>
  !!coupon && discountOf(coupon, prices) >= prices.subtotal;
