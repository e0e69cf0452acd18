import { messages } from "../messages";
import { money } from "./format";

/** What a wine costs, and what it cost before the price was cut. */
export function Price({
  of: { price, priceBefore: before },
}: {
  of: { price: number; priceBefore?: number | null };
}) {
  return (
    <p class="price">
      {money(price)}
      {before && (
        <small class="soft">
          {messages.wine.was({
            price: money(before),
            percent: Math.floor(((before - price) * 100) / before),
          })}
        </small>
      )}
    </p>
  );
}
