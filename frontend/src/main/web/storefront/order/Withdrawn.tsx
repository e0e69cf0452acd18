import { applies } from "../../common/actions";
import { Parcels } from "../../common/Parcels";
import { messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import { StatusPanel } from "../StatusPanel";
import { CancelButton } from "./CancelButton";
import type { OrderProps } from "./OrderProps";

/** An order from which its customer has withdrawn. Its parcel may have left all the same. */
export function Withdrawn({ order, reload }: OrderProps) {
  const { title, detail } = orderTexts.holds.WITHDRAWAL;
  return (
    <StatusPanel title={title}>
      <p>{applies(order.actions.cancel) ? detail : orderTexts.withdrawn.afterDispatch}</p>
      {order.shipment && <Parcels of={order.shipment} />}
      {order.pickupCode && !order.hold && <p class="number">{order.pickupCode}</p>}
      <div class="row">
        <CancelButton order={order} reload={reload} label={messages.status.cancel} />
      </div>
    </StatusPanel>
  );
}
