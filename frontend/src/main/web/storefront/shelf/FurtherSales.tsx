import type { Sale, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { deadlineText, type Deadline } from "../../common/nextDeadline";
import { Label } from "../../common/pictures";
import { hasWineList } from "../../common/sales";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { messages } from "../../messages";

type SaleDeadline = { sale: Sale; deadline: Deadline };

/**
 * Lists the sales for which the banner has no room, each with its next deadline.
 *
 * @param wines those that the page has already loaded
 */
export const FurtherSales = ({ sales, wines }: { sales: SaleDeadline[]; wines: Wine[] }) => (
  <ul class="further-sales" aria-label={messages.layout.releases}>
    {sales.map((it) => (
      <FurtherSale
        key={it.sale.id}
        {...it}
        listed={wines.find(({ id }) => id === it.sale.productId)}
      />
    ))}
  </ul>
);

function FurtherSale({ sale, deadline, listed }: SaleDeadline & { listed: Wine | undefined }) {
  const loaded = useLoaded(
    listed ? undefined : apiPath("/api/products/{id}", { id: sale.productId }),
  );
  const wine = listed ?? loaded.data;
  return (
    <li>
      {wine ? <Label of={wine} /> : <span class="label-to-come" />}
      <div>
        <a class="name" href={`/sales/${sale.id}`}>
          {wine && !hasWineList(sale) ? titleOf(wine) : sale.name}
        </a>
        <p class="soft">
          {sale.status === "SOLD_OUT" && `${messages.shelf.soldOut} · `}
          {deadlineText(deadline)}
        </p>
      </div>
    </li>
  );
}
