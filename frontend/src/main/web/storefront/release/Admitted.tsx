import { messages } from "../../messages";
import type { Entry, Sale } from "../../common/api";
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
  startAgain: (bought: number) => void;
};

/** The order of a customer who has got bottles of a release. */
export function Admitted({ sale, entry, pack, isNew, startAgain }: Props) {
  const { data: order, reload } = useOrder(entry.orderId, true);
  const entries = useTimeline(order && hasEnded(order) ? order : undefined);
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
      <RequestMore pack={pack} sale={sale.id} isNew={isNew} />
    </>
  );
}
