import { messages } from "../messages";
import type { Wine } from "./api";
import { Availability } from "./Availability";
import { Bottle } from "./pictures";
import { originOf, titleOf } from "./wineTexts";
import { Price } from "./Price";
import type { Sales } from "./sales";

type Props = { wine: Wine; Heading: "h2" | "h3" } & Sales;

/** A wine in a list. If it is sold in a sale, the card leads to that sale and shows its price. */
export function ProductCard({ wine, release, share, Heading }: Props) {
  const sale = share ?? (wine.available === 0 ? release : undefined);
  const state = sale ? "upcoming" : wine.available === 0 ? "sold-out" : "";
  return (
    <li class={`product-card ${state}`}>
      <Bottle of={wine} />
      <div class="notes">
        {wine.featured && <p class="featured">{messages.shelf.featured}</p>}
        <Availability of={wine} release={release} share={share} />
      </div>
      <Heading class="name">
        <a href={release && sale === release ? `/sales/${release.id}` : `/products/${wine.id}`}>
          {titleOf(wine)}
        </a>
      </Heading>
      <p class="soft">{originOf(wine)}</p>
      <Price of={sale?.price ? { ...wine, price: sale.price, priceBefore: null } : wine} />
    </li>
  );
}
