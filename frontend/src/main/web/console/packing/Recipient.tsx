import type { Order, Store } from "../../common/api";
import { localized } from "../../common/language";
import { Destination, storeOf } from "../order/Destination";
import { text } from "../text";

type Props = { order: Order; customer: string | undefined; stores: Store[] | undefined };

/** Shows the customer who placed the order, and the pick-up store or the delivery address. */
export function Recipient({ order, customer, stores }: Props) {
  const store = storeOf(order, stores);
  return (
    <dl class="facts recipient">
      <div>
        <dt>{text.customer}</dt>
        <dd>{customer ?? "–"}</dd>
      </div>
      {store ? (
        <div>
          <dt>{text.pickupAt}</dt>
          <dd>
            {localized(store.name)}, {localized(store.address)}
          </dd>
        </div>
      ) : (
        <div>
          <dt>{text.goesTo}</dt>
          <dd>{order.fulfilment ? <Destination order={order} /> : text.notChosen}</dd>
        </div>
      )}
    </dl>
  );
}
