import { messages } from "../../messages";
import type { Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { money } from "../../common/format";
import { sizeOf } from "../../common/pictures";
import { PerLitre } from "../../common/Price";
import { useLoaded } from "../../common/useLoaded";

/**
 * Links to the other sizes and vintages of a wine. One without stock has no price here, because a
 * release may sell it at another.
 */
export function Variants({ of: { id } }: { of: Wine }) {
  const { data } = useLoaded(
    apiPath("/api/products", { variantsOf: id, sort: "-vintage", size: 24 }),
  );
  if (!data?.content.length) return null;
  return (
    <nav class="row variants" aria-labelledby="variants">
      <h2 id="variants">{messages.wine.variants}</h2>
      {data.content.map((wine) => (
        <a class="button" key={wine.id} href={`/products/${wine.id}`}>
          {[wine.vintage, sizeOf(wine)].filter(Boolean).join(" · ")}{" "}
          {wine.available > 0 && (
            <span class="soft">
              {money(wine.price)} <PerLitre price={wine.price} of={wine} />
            </span>
          )}
        </a>
      ))}
    </nav>
  );
}
