import { useEffect, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { placeIn } from "../../common/address";
import type { Order } from "../../common/api";
import { Failure } from "../../common/Failure";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { delivery } from "../../messages/later";
import { numberOf } from "../../common/orderFacts";
import type { OrderProps } from "./OrderProps";

const text = delivery.box;

const canTakeMore = ({ id, status, fulfilment, packedAt, hold, replaces, boxId = id }: Order) =>
  status === "PREPARING" && fulfilment?.address && !packedAt && !hold && !replaces && boxId === id;

/**
 * Offers to add an unpaid order to a paid one that is not packed yet.
 *
 * @param isFolded whether the offer starts folded away. It does on the page of a release, so that a
 *   thousand winners do not load their orders at the same moment.
 */
export function AddToBox({ order, reload, isFolded }: OrderProps & { isFolded: boolean }) {
  const [isAsked, setAsked] = useState(false);
  const { data } = useLoaded(
    isAsked || !isFolded ? apiPath("/api/orders", { status: "PREPARING" }) : undefined,
  );
  const { isBusy, problem, run } = useAction();
  const [full, setFull] = useState<string[]>([]);
  const open = data?.content.filter((it) => canTakeMore(it) && !full.includes(it.id));
  const add = ({ id }: Order) =>
    run(async () => {
      await call("PUT", apiPath("/api/orders/{id}/box", { id: order.id }), {
        body: { orderId: id },
      });
      await reload();
    });
  return (
    <>
      {isFolded && !isAsked && (
        <p>
          <button class="link" type="button" onClick={() => setAsked(true)}>
            {text.ask}
          </button>
        </p>
      )}
      {isAsked && open?.length === 0 && <p role="status">{text.none}</p>}
      {open?.map((first) => (
        <Offer
          key={first.id}
          first={first}
          isBusy={isBusy}
          onAdd={() => void add(first)}
          onFull={() => setFull((ids) => [...ids, first.id])}
        />
      ))}
      <Failure of={problem} />
    </>
  );
}

type OfferProps = { first: Order; isBusy: boolean; onAdd: () => void; onFull: () => void };

/** An order that already has a box is offered only once it is known that the box has room. */
function Offer({ first, isBusy, onAdd, onFull }: OfferProps) {
  const box = useLoaded(
    first.boxId ? apiPath("/api/orders/{id}/box", { id: first.id }) : undefined,
  ).data;
  useEffect(() => {
    if (box?.full) onFull();
  }, [box?.full]);
  if (first.boxId && (!box || box.full)) return null;
  return (
    <div class="notice stack">
      <p>{text.offer({ order: numberOf(first), place: placeIn(first.fulfilment!.address!) })}</p>
      <div class="row">
        <button class="button" type="button" aria-disabled={isBusy} onClick={onAdd}>
          {text.add({ order: numberOf(first) })}
        </button>
      </div>
    </div>
  );
}

/** Names the other orders in this order's box. An added order can leave the box until it is paid. */
export function InBox({ order, reload }: OrderProps) {
  const { data } = useLoaded(apiPath("/api/orders/{id}/box", { id: order.id }));
  const { problem, run } = useAction();
  const isUnpaid = order.status === "NOTPAYED";
  const others = data && (isUnpaid ? [...data.together, ...data.apart] : data.together);
  const leave = async () => {
    await call("PUT", apiPath("/api/orders/{id}/fulfilment", { id: order.id }), {
      body: order.fulfilment!,
    });
    await reload();
  };
  if (!others?.length) return null;
  return (
    <div class="stack">
      <p>
        {text.with}{" "}
        {others.map((other, index) => (
          <>
            {index > 0 && ", "}
            <a href={`/orders/${other.id}`}>{numberOf(other)}</a>
          </>
        ))}
      </p>
      {order.boxId === order.id && order.status === "PREPARING" && (
        <p class="soft">{text.cancelOthersFirst}</p>
      )}
      {isUnpaid && (
        <p>
          <button class="link" type="button" onClick={() => void run(leave)}>
            {text.leave}
          </button>
        </p>
      )}
      <Failure of={problem} />
    </div>
  );
}
