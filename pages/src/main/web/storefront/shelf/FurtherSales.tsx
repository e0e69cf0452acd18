import type { SaleEvent, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { deadlineText, type Deadline } from "../../common/nextDeadline";
import { Label } from "../../common/pictures";
import { hasWineList } from "../../common/sales";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { messages } from "../../messages";

type Sale = { event: SaleEvent; deadline: Deadline };

/**
 * Lists the sales for which the banner has no room, each with its next deadline.
 *
 * @param wines those that the page has already loaded
 */
export const FurtherSales = ({ sales, wines }: { sales: Sale[]; wines: Wine[] }) => (
  <ul class="further-sales" aria-label={messages.layout.releases}>
    {sales.map((sale) => (
      <FurtherSale
        key={sale.event.id}
        {...sale}
        listed={wines.find(({ id }) => id === sale.event.productId)}
      />
    ))}
  </ul>
);

function FurtherSale({ event, deadline, listed }: Sale & { listed: Wine | undefined }) {
  const loaded = useLoaded(
    listed ? undefined : apiPath("/api/products/{id}", { id: event.productId }),
  );
  const wine = listed ?? loaded.data;
  return (
    <li>
      {wine ? <Label of={wine} /> : <span class="label-to-come" />}
      <div>
        <a class="name" href={`/events/${event.id}`}>
          {wine && !hasWineList(event) ? titleOf(wine) : event.name}
        </a>
        <p class="soft">
          {event.status === "SOLD_OUT" && `${messages.shelf.soldOut} · `}
          {deadlineText(deadline)}
        </p>
      </div>
    </li>
  );
}
