import type { Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { useChanges } from "../../common/live";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { offerTexts, releaseTexts } from "../../messages/later";

/** The bottles that a closed release has granted to the customer's requests, until they are paid. */
export function UnpaidGrants({ sale, wines }: { sale: string; wines: Wine[] }) {
  const { data = [], reload } = useLoaded(apiPath("/api/sales/{id}/grants/me", { id: sale }));
  useChanges((change) => {
    if (!change || change.type === "order") void reload();
  });
  return (
    <>
      {data.map(({ productId, quantity, orderId }) => {
        const wine = wines.find(({ id }) => id === productId);
        return (
          <div key={orderId} class="notice warning row">
            <p>
              {wine && wines.length > 1 && <strong>{titleOf(wine)} · </strong>}
              {releaseTexts.request.granted({ count: quantity, pack: wine?.packSize ?? 1 })}{" "}
              {offerTexts.unpaid}
            </p>
            <a class="button primary" href={`/orders/${orderId}`}>
              {releaseTexts.allocation.pay}
            </a>
          </div>
        );
      })}
    </>
  );
}
