import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { can, isBlockedBy } from "../../common/actions";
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
import { useDraft } from "../checkoutDraft";

const text = delivery.box;

export const addToBox = ({ id }: Order, firstId: string) =>
  call("PUT", apiPath("/api/orders/{id}/box", { id }), { body: { orderId: firstId } });

/** Loads the customer's orders to which another one can be added. */
function useOpenBoxes(isNeeded: boolean) {
  const { data } = useLoaded(
    isNeeded ? apiPath("/api/orders", { status: "PREPARING" }) : undefined,
  );
  return data?.content.filter(({ actions }) => can(actions.addWines));
}

/** Returns the id of the order to which the checkout adds the new one, and the fields to choose it. */
export function useBoxChoice(isPossible: boolean) {
  const open = useOpenBoxes(isPossible);
  const [picked, pick] = useDraft("box");
  const offered = (isPossible && open) || [];
  const fields = offered.map((first) => (
    <Offer key={first.id} first={first}>
      <label class="check">
        <input
          type="checkbox"
          checked={first.id === picked}
          onChange={() => pick(first.id === picked ? undefined : first.id)}
        />
        <span>{text.add({ order: numberOf(first) })}</span>
      </label>
    </Offer>
  ));
  return { chosen: offered.find(({ id }) => id === picked)?.id, fields };
}

/**
 * Offers to add an unpaid order to a paid one that is not packed yet.
 *
 * @param isFolded whether the offer starts collapsed. It does on the page of a release, so that a
 *   thousand winners do not load their orders at the same moment.
 */
export function AddToBox({ order, reload, isFolded }: OrderProps & { isFolded: boolean }) {
  const [isRequested, setRequested] = useState(false);
  const open = useOpenBoxes(isRequested || !isFolded);
  const { isBusy, problem, run } = useAction();
  const add = ({ id }: Order) => run(() => addToBox(order, id).then(reload));
  return (
    <>
      {isFolded && !isRequested && (
        <p>
          <button class="link" type="button" onClick={() => setRequested(true)}>
            {text.ask}
          </button>
        </p>
      )}
      {isRequested && open?.length === 0 && <p role="status">{text.none}</p>}
      {open?.map((first) => (
        <Offer key={first.id} first={first}>
          <div class="row">
            <button
              class="button"
              type="button"
              aria-disabled={isBusy}
              onClick={() => void add(first)}
            >
              {text.add({ order: numberOf(first) })}
            </button>
          </div>
        </Offer>
      ))}
      <Failure of={problem} />
    </>
  );
}

function Offer({ first, children }: { first: Order; children: ComponentChildren }) {
  return (
    <div class="notice stack">
      <p>{text.offer({ order: numberOf(first), place: placeIn(first.fulfilment!.address!) })}</p>
      {children}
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
      {isBlockedBy(order.actions.cancel, "HAS_ADDED_ORDERS") && (
        <p class="soft">{text.cancelOthersFirst}</p>
      )}
      {can(order.actions.chooseFulfilment) && (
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
