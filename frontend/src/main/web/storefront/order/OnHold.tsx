import type { Order } from "../../common/api";
import { messages } from "../../messages";
import { orderTexts } from "../../messages/later";
import { StatusPanel } from "../StatusPanel";
import { CancelButton } from "./CancelButton";
import type { OrderProps } from "./OrderProps";

/** Shows why a paid order is on hold. */
export function OnHold({ order, reload }: OrderProps) {
  // An offline payment is held for a debit on the shop's statement, which staff check, not a bank.
  const hold = order.hold === "DISPUTE" && order.offlinePayment ? "IN_DOUBT" : order.hold;
  const { title, detail } =
    orderTexts.holds[hold as Exclude<Order["hold"], "BLOCKED_MAILBOX" | "POSTPONED" | undefined>];
  return (
    <StatusPanel title={title}>
      <p>{detail}</p>
      <div class="row">
        <CancelButton order={order} reload={reload} label={messages.status.cancel} />
      </div>
    </StatusPanel>
  );
}
