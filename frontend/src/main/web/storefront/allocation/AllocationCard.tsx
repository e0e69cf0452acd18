import { useId, useState } from "preact/hooks";
import { can } from "../../common/actions";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { offerTexts, releaseTexts } from "../../messages/later";
import type { OwnAllocation } from "../../common/api";
import { Failure } from "../../common/Failure";
import { dayAndTime, money } from "../../common/format";
import { Label } from "../../common/pictures";
import { Story } from "../../common/Story";
import { useLoaded } from "../../common/useLoaded";
import { Quantity } from "../Quantity";
import { RequestMore } from "../release/RequestMore";
import { titleOf } from "../../common/wineTexts";
import { PriceNotes } from "../../common/Price";
import { sharesOf, unitsLeft } from "../../common/sales";
import { Blocked } from "./Blocked";
import { SeveralShares } from "./SeveralShares";
import { useShare } from "./useShare";
import { useTotal } from "../useTotal";

type Props = { allocation: OwnAllocation; reload: () => Promise<void> };

/**
 * Shows a customer's share of an allocation. The customer can order all, some or none of it, and
 * ask for more.
 */
export const AllocationCard = (props: Props & { isBrief?: boolean }) =>
  sharesOf(props.allocation).length > 1 ? <SeveralShares {...props} /> : <OneShare {...props} />;

function OneShare({ allocation, reload, isBrief }: Props & { isBrief?: boolean }) {
  const { saleId, name, productId, price, status, orders, actions } = allocation;
  const { data: wine } = useLoaded(apiPath("/api/products/{id}", { id: productId }));
  const id = useId();
  const text = releaseTexts.allocation;
  const pack = wine?.packSize ?? 1;
  const isOpen = status === "OPEN";
  const left = unitsLeft(allocation);

  return (
    <section class="allocation" aria-labelledby={id}>
      {wine ? <Label of={wine} /> : <span class="label-to-come" />}
      <div class="stack">
        <header>
          <h2 id={id}>{headline(allocation, pack)}</h2>
          <p>
            <a class="name" href={`/products/${productId}`}>
              {wine ? titleOf(wine) : name}
            </a>
            <span class="soft"> · {text.price({ price: money(price), pack })}</span>
            <PriceNotes price={price} of={wine} />
          </p>
        </header>
        {isOpen && allocation.message && (
          <p style={{ whiteSpace: "pre-line" }}>{allocation.message}</p>
        )}
        {isOpen && !isBrief && <Story of={allocation.story} />}
        {allocation.cancellationMessage ? (
          <Cancelled words={allocation.cancellationMessage} />
        ) : (
          orders.map((order) => (
            <p key={order.orderId}>
              {text.order({ count: order.quantity, isPaid: order.paid, pack })}{" "}
              <a href={`/orders/${order.orderId}`}>
                {order.paid ? releaseTexts.request.order : text.pay}
              </a>
            </p>
          ))
        )}
        {can(actions.order) && (
          <Take pack={pack} key={left} allocation={allocation} reload={reload} />
        )}
        {isOpen && (
          <Blocked action={left > 0 ? actions.order : actions.requestMore} reload={reload} />
        )}
        {(can(actions.requestMore) || can(actions.withdrawRequest)) && (
          <RequestMore
            sale={saleId}
            productId={productId}
            detail={text.grantOrder({ pack })}
            pack={pack}
          />
        )}
        {status === "GRANTING" &&
          !can(actions.withdrawRequest) &&
          allocation.requested > allocation.granted && <p>{text.requestPending}</p>}
      </div>
    </section>
  );
}

const Cancelled = ({ words }: { words: string }) => (
  <>
    <p class="notice">{words}</p>
    <p>
      {messages.release.refundNote} <a href="/orders">{messages.release.yourOrders}</a>
    </p>
  </>
);

function headline(
  { cancellationMessage, status, quantity, taken, endsAt }: OwnAllocation,
  pack: number,
) {
  const text = releaseTexts.allocation;
  const until = dayAndTime(endsAt);
  if (cancellationMessage) return text.cancelled;
  if (status !== "OPEN") return text.ended({ at: until });
  if (quantity === 0) return text.canRequest({ until });
  return taken < quantity
    ? text.yours({ count: quantity - taken, until, pack })
    : text.taken({ count: taken, pack });
}

function Take({ allocation, reload, pack }: Props & { pack: number }) {
  const { saleId, productId, quantity, taken, price, declined } = allocation;
  const left = quantity - taken;
  const [wanted, setRequested] = useState(left);
  const { total, delivery } = useTotal([{ productId, quantity: wanted, price }], "agreed");
  const { take, decline, isBusy, problem } = useShare(saleId, reload);
  const id = useId();
  const text = releaseTexts.allocation;
  const minimum = Math.min(Math.ceil((allocation.minimumBottles || 1) / pack), left);

  return (
    <>
      <p class="soft" role="status">
        {declined ? text.declined : text.noHurry({ count: left })}{" "}
        {minimum > 1 && offerTexts.minimum({ count: minimum * pack })}{" "}
        {delivery.note ||
          (delivery.cost > 0 && messages.fulfilment.cost({ amount: money(delivery.cost) }))}
      </p>
      <div class="row">
        {left > 1 && (
          <Quantity
            id={id}
            label={text.howMany({ pack })}
            value={wanted}
            least={minimum}
            available={left}
            onChange={(next) => setRequested(Math.min(next, left))}
          />
        )}
        <button
          class="button primary"
          type="button"
          aria-disabled={isBusy}
          onClick={() => take([{ productId, quantity: wanted }])}
        >
          {text.take({ count: wanted, total: money(total), pack })}
        </button>
        {can(allocation.actions.leave) && (
          <button class="button" type="button" aria-disabled={isBusy} onClick={decline}>
            {text.decline}
          </button>
        )}
      </div>
      <Failure of={problem} />
    </>
  );
}
