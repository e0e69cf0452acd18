import { messages } from "../../messages";
import type { Entry, Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { orderTexts } from "../../messages/later";
import { LeaveButton } from "../LeaveButton";
import { hasEnded, unitsOf } from "../../common/orderFacts";
import { OrderStatus } from "../order/OrderStatus";
import { InProgress } from "../order/InProgress";
import { useOrder, useTimeline } from "../order/useOrder";
import { EnterAgain } from "./Choice";
import { AdmissionReceipt } from "./AdmissionReceipt";
import { RequestMore } from "./RequestMore";

type Props = {
  sale: Sale;
  entry: Extract<Entry, { outcome: "ADMITTED" }>;
  pack: number;
  isNew: boolean;
  reloadEntry: () => Promise<unknown>;
  startAgain: (bought: number) => void;
};

/** The order of a customer who has got bottles of a release. */
export function Admitted({ sale, entry, pack, isNew, reloadEntry, startAgain }: Props) {
  const { data: order, reload } = useOrder(entry.orderId, true);
  const isOver = !!order && hasEnded(order);
  const entries = useTimeline(isOver ? order : undefined);
  const position = entry.items?.[0]?.position;
  const text = messages.release;
  return (
    <>
      {order ? (
        <>
          <OrderStatus
            order={order}
            entries={entries}
            reload={reload}
            title={text.admitted({ place: entry.number, count: unitsOf(order), pack })}
          />
          <EnterAgain sale={sale} order={order} startAgain={startAgain} />
          <AdmissionReceipt receipt={entry.receipt} />
        </>
      ) : (
        <InProgress {...messages.status.deciding} />
      )}
      {position && (
        <div class="row">
          <span class="badge">{orderTexts.orders.onWaitlist({ position })}</span>
          <LeaveButton
            action={entry.actions?.leave}
            path={apiPath("/api/sales/{id}/entries/me", { id: sale.id })}
            reload={reloadEntry}
          />
        </div>
      )}
      <RequestMore key={isOver} pack={pack} sale={sale.id} isNew={isNew && !isOver} />
    </>
  );
}
