import { placeIn } from "../../common/address";
import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { day, money } from "../../common/format";
import { numberOf } from "../../common/orderFacts";
import { Page } from "../../common/Page";
import { useQuery } from "../../common/router";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded, type Loaded } from "../../common/useLoaded";
import { user } from "../../common/user";
import { orderedTitleOf } from "../../common/wineTexts";
import { loginTexts, orderTexts } from "../../messages/later";
import { CorrectEmail } from "../account/Guest";
import { LoginLinkForm } from "../account/LoginLink";
import { Unloaded } from "../Unloaded";

const text = orderTexts.guestOrders;

const useGuestOrders = () =>
  useLoaded(user.use()?.emailConfirmed ? "/api/guest-orders" : undefined);

/** Offers the orders that guests placed with the user's confirmed address. */
export function GuestOrders({ onClaimed }: { onClaimed: () => Promise<void> }) {
  const { data = [], reload } = useGuestOrders();
  const changed = async () => void (await Promise.all([reload(), onClaimed()]));
  return data.length > 0 ? (
    <section class="stack" aria-labelledby="guest-orders">
      <h2 id="guest-orders">{text.title}</h2>
      <p>{text.detail}</p>
      {data.map((order) => (
        <Offer key={order.id} order={order} onDecided={changed} />
      ))}
    </section>
  ) : null;
}

/**
 * The page of an order that the user cannot open. If it is a guest's, the owner of its address logs
 * in with a link, and can then claim it. A guest who has lost it to a claim corrects the address.
 */
export function InaccessibleOrder({ id, loaded }: { id: string; loaded: Loaded<Order> }) {
  const current = user.use();
  const isForGuest = useQuery()[0].has("guest") || current?.guest;
  const offers = useGuestOrders();
  if (current?.emailConfirmed && !offers.data) return <Unloaded loaded={offers} />;
  const offered = offers.data?.find((order) => order.id === id);
  if (!offered && !isForGuest) return <Unloaded loaded={loaded} />;

  const title = orderTexts.order.title({ id: numberOf({ id }) });
  const then = `/orders/${id}`;
  const decided = async () => void (await Promise.all([offers.reload(), loaded.reload()]));
  return (
    <Page title={title} class="message">
      <h1>{title}</h1>
      <p>{offered ? text.detail : text.logIn}</p>
      {offered ? (
        <Offer order={offered} onDecided={decided} />
      ) : (
        <>
          <LoginLinkForm then={then} email={current?.guest ? current.email : undefined} />
          <a href={`/login?${new URLSearchParams({ then })}`}>{loginTexts.link.otherWay}</a>
          {current?.guest && (
            <>
              <p>{text.takeBack({ email: current.email })}</p>
              <CorrectEmail of={current} />
            </>
          )}
        </>
      )}
    </Page>
  );
}

function Offer({ order, onDecided }: { order: Order; onDecided: () => Promise<void> }) {
  const { isBusy, problem, run } = useAction();
  const { id, fulfilment } = order;
  const name = orderTexts.order.title({ id: numberOf(order) });
  const claim = () => call("POST", apiPath("/api/guest-orders/{id}/claim", { id })).then(onDecided);
  return (
    <div class="notice stack" role="group" aria-label={name}>
      <p>
        <strong>{name}</strong>, {day(order.placedAt)}, {money(order.total)}
      </p>
      <p>{order.items.map((item) => `${orderedTitleOf(item)} × ${item.quantity}`).join(", ")}</p>
      {fulfilment?.address && (
        <p class="soft">
          {fulfilment.address.recipient}, {placeIn(fulfilment.address)}
        </p>
      )}
      <div class="row">
        <button
          class="button primary"
          type="button"
          aria-disabled={isBusy}
          onClick={() => void run(claim)}
        >
          {text.claim}
        </button>
        <ConfirmButton
          label={text.decline}
          title={text.declineTitle}
          cancelLabel={text.back}
          action={() => call("DELETE", apiPath("/api/guest-orders/{id}", { id })).then(onDecided)}
        >
          <p>{text.declineDetail}</p>
        </ConfirmButton>
      </div>
      <Failure of={problem} />
    </div>
  );
}
