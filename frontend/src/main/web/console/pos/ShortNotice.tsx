import { useLoaded } from "../../common/useLoaded";
import paths from "../paths.json";
import { text } from "../text";

/** Warns staff that bottles of a paid order are no longer in the shop. */
export function ShortNotice({ orderId }: { orderId: string }) {
  const shortages = useLoaded("/api/products/shortages", () => 10_000).data ?? [];
  return (
    <>
      {shortages.map(({ name, orders }) => {
        const missing = orders.find((it) => it.orderId === orderId)?.missing ?? 0;
        return (
          missing > 0 && (
            <p class="notice warning">
              <a href={paths.pos}>{text.pos.orderLacks({ name, missing })}</a>
            </p>
          )
        );
      })}
    </>
  );
}
