import { messages } from "../../messages";
import { offerTexts as text, releaseTexts } from "../../messages/later";
import type { Entry, Order, Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ordinal } from "../../common/format";
import { titleOf } from "../../common/wineTexts";
import { LeaveButton } from "../LeaveButton";
import { bottlesOf, hasEnded, isUnpaid } from "../../common/orderFacts";
import { OrderStatus } from "../order/OrderStatus";
import { InProgress } from "../order/InProgress";
import { useOrder, useTimeline } from "../order/useOrder";
import { AdmissionReceipt } from "../release/AdmissionReceipt";
import { useCanOrderAgain } from "../release/useCanOrderAgain";
import { StatusPanel } from "../StatusPanel";
import { type Quantities, quantitiesOf } from "./choice";
import { OfferedWines } from "./OfferedWines";
import type { OfferItem } from "./OfferProps";
import { AllocationRequests } from "./AllocationRequests";

type Props = {
  sale: Sale;
  items: OfferItem[];
  entry: Entry;
  asked: Quantities;
  reload: () => Promise<unknown>;
  chooseAgain: (paid: Quantities) => void;
};

/** The order of a click. What the customer did not get is named above the button that pays. */
export function Admitted(props: Props & { entry: { outcome: "ADMITTED" } }) {
  const { sale, items, entry, asked } = props;
  const { data: order, reload } = useOrder(entry.orderId, true);
  const entries = useTimeline(order && hasEnded(order) ? order : undefined);
  const canOrderAgain = useCanOrderAgain(sale, order);
  if (!order) return <InProgress {...messages.status.deciding} />;
  const got = unitsHeld(entry, order);
  const short = items
    .map((it) => ({
      wine: titleOf(it.wine),
      got: got[it.productId] ?? 0,
      asked: Math.min(asked[it.productId] ?? 0, it.limit || Infinity),
    }))
    .filter((it) => it.got < it.asked);
  return (
    <>
      {isUnpaid(order) && short.length > 0 && (
        <div class="notice warning" role="alert">
          <div>
            <strong>{text.notAll}</strong>
            {short.map((it) => (
              <p>{text.short(it)}</p>
            ))}
          </div>
        </div>
      )}
      <OrderStatus
        order={order}
        entries={entries}
        reload={reload}
        title={messages.release.admitted({ place: entry.number, count: bottlesOf(order), pack: 1 })}
      />
      <Places {...props} got={got} canEnter={canOrderAgain} />
      <AllocationRequests sale={sale.id} items={items} />
      <AdmissionReceipt receipt={entry.receipt} />
    </>
  );
}

/** The units of an entry's orders. Its newest order may have shrunk or ended since the click. */
const unitsHeld = ({ items = [] }: Entry, order: Order) =>
  quantitiesOf([
    ...items.filter((it) => it.orderId && it.orderId !== order.id),
    ...(hasEnded(order) ? [] : order.lines),
  ]);

/** The status of a customer who got no bottle, and waits for at least one wine. */
export const OnWaitlists = (props: Props) => (
  <>
    <StatusPanel title={messages.waitlist.title}>
      <p>{messages.release.waitlistedDetail}</p>
    </StatusPanel>
    {/* The response to an entry does not say whether another one is possible. */}
    <Places {...props} got={{}} canEnter={props.entry.actions?.order?.allowed ?? true} />
  </>
);

/** Shows for each wine how much of it the customer has, and where they stand on its waitlist. */
function Places({
  sale,
  items,
  entry,
  got,
  canEnter,
  reload,
  chooseAgain,
}: Props & { got: Quantities; canEnter: boolean }) {
  return (
    <>
      <OfferedWines items={items}>
        {({ productId, wine }) => {
          const { position, orderId = entry.orderId } =
            entry.items?.find((it) => it.productId === productId) ?? {};
          const count = got[productId];
          return (
            <>
              {!!count && (
                <p class="row">
                  <span class="badge success">
                    {text.got({ units: messages.units({ count, pack: wine.packSize }) })}
                  </span>
                  <a href={`/orders/${orderId}`}>{releaseTexts.request.order}</a>
                </p>
              )}
              {position && (
                <div class="row">
                  <span class="badge">{text.position({ position: ordinal(position) })}</span>
                  <LeaveButton
                    action={entry.actions?.leave}
                    path={apiPath("/api/sales/{id}/entries/me", { id: sale.id, productId })}
                    reload={reload}
                  />
                </div>
              )}
            </>
          );
        }}
      </OfferedWines>
      {canEnter && (
        <div class="row">
          <button class="button" type="button" onClick={() => chooseAgain(got)}>
            {text.chooseAgain}
          </button>
        </div>
      )}
    </>
  );
}
