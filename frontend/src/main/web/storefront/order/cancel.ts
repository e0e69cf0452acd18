import { apiPath } from "../../common/apiPath";
import type { Order, Quote } from "../../common/api";
import { money } from "../../common/format";
import { bottlesOf } from "../../common/orderFacts";
import { postOnce } from "../../common/postOnce";
import { refundsNothing } from "../../common/useQuote";
import { orderTexts } from "../../messages/later";
import type { OrderProps } from "./OrderProps";

export const isPaid = ({ status }: Order) => status === "PREPARING" || status === "READY";

/** Returns how many bottles can be removed. The order keeps its minimum, and at least one. */
export const spareBottlesOf = (order: Order) => bottlesOf(order) - (order.minimumBottles || 1);

export const isCancellable = (order: Order, quote: Quote) =>
  quote.shortfall === 0 && !(isPaid(order) && refundsNothing(quote));

/** Says what removing the quoted units does to the money, or why it is refused. */
export function outcomeOf(order: Order, quote: Quote) {
  const text = orderTexts.shrinking;
  if (quote.shortfall > 0) return text.costsMore({ amount: money(quote.shortfall) });
  if (!isCancellable(order, quote)) return text.costsTheSame;
  return isPaid(order)
    ? text.paid({ refund: money(quote.refund) })
    : text.unpaid({ total: money(quote.total) });
}

export async function cancel({ order, reload }: OrderProps, body: object) {
  await postOnce(apiPath("/api/orders/{id}/cancellation", { id: order.id }), body);
  await reload();
}
