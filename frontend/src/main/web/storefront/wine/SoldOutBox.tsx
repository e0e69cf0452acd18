import { useState } from "preact/hooks";
import type { Order, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { ordinalEnding } from "../../common/format";
import { go } from "../../common/router";
import { call, isLoggedIn } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { logInFirst, user } from "../../common/user";
import { withElement } from "../../common/withElement";
import { messages } from "../../messages";
import { soldOutTexts } from "../../messages/later";
import { BuyerRights } from "../BuyerRights";
import { placeOrder } from "../order/placeOrder";
import { Quantity } from "../Quantity";
import { useAgeConfirmation } from "../useAgeConfirmation";
import { usePromoCode } from "../usePromoCode";
import { placeholderOf } from "../useTotal";

/** Lets the customer place a backorder for a sold-out wine, or ask for a restock notice. */
export function SoldOutBox({ wine }: { wine: Wine }) {
  const isUser = isLoggedIn();
  const notice = apiPath("/api/products/{id}/restock-subscription", { id: wine.id });
  const waiting = useLoaded(isUser ? apiPath("/api/orders", { status: "BACKORDERED" }) : undefined);
  const subscription = useLoaded(isUser ? notice : undefined);
  // A backorder has one line, and goods are sold only with wine.
  const canBackorder = wine.type !== "GOODS";
  const [chosen, setIntent] = useState<"BACKORDER" | "NOTIFY">("BACKORDER");
  const intent = canBackorder ? chosen : "NOTIFY";
  const [quantity, setQuantity] = useState(1);
  const line = { productId: wine.id, quantity };
  const { promo, field, totals, isPending, reportValidity } = usePromoCode({
    isOnlyForCodes: true,
    request: { lines: [{ ...line, unitPrice: wine.price }] },
    subtotal: placeholderOf([{ price: wine.price, quantity }]),
  });
  const age = useAgeConfirmation(totals?.total === 0);
  const { isBusy, problem, run } = useAction();
  const text = soldOutTexts;

  const ownOrder = waiting.data?.content.find(({ lines }) =>
    lines.some(({ productId }) => productId === wine.id),
  );
  if (ownOrder) return <Backordered order={ownOrder} />;

  const backorder = () => {
    const confirmed = !isPending && reportValidity() && age.confirm();
    if (!confirmed) return;
    return run(async () => {
      const { id } = await placeOrder({
        lines: [{ ...line, expectedPrice: wine.price }],
        whenOutOfStock: "BACKORDER",
        ...confirmed,
        ...(promo && { promoCode: promo.code }),
      });
      go(`/orders/${id}`);
    });
  };
  const subscribe = (on: boolean) =>
    run(async () => {
      await call(on ? "PUT" : "DELETE", notice);
      await subscription.reload();
    });

  const howMany = (
    <Quantity
      id="quantity"
      label={wine.packSize > 1 ? messages.wine.packs : messages.wine.quantity}
      value={quantity}
      available={Infinity}
      onChange={setQuantity}
    />
  );

  if (subscription.data?.subscribed) {
    return (
      <section class="buy-box stack" aria-label={text.title}>
        <p class="notice success" role="status">
          {withElement(<b>{user.get()?.email ?? ""}</b>, (address) =>
            text.subscribed({ email: address }),
          )}
        </p>
        {canBackorder && howMany}
        {canBackorder && age.field}
        <Failure of={problem} />
        <div class="row">
          {canBackorder && (
            <button
              class="button"
              type="button"
              aria-disabled={isBusy || isPending}
              onClick={backorder}
            >
              {text.backorderInstead}
            </button>
          )}
          <button
            class="button"
            type="button"
            aria-disabled={isBusy}
            onClick={() => subscribe(false)}
          >
            {text.unsubscribe}
          </button>
        </div>
      </section>
    );
  }

  const options = [
    ["BACKORDER", text.backorder({ position: wine.waiting + 1 }), text.backorderDetail],
    ["NOTIFY", text.notify, text.notifyDetail],
  ] as const;
  return (
    <form
      class="buy-box stack"
      onSubmit={(event) => {
        event.preventDefault();
        if (!isUser) logInFirst();
        else if (intent === "BACKORDER") void backorder();
        else void subscribe(true);
      }}
    >
      <fieldset class="stack">
        <legend>{text.title}</legend>
        {options.slice(canBackorder ? 0 : 1).map(([value, title, detail]) => (
          <label class="option">
            <input
              type="radio"
              name="whenOutOfStock"
              checked={intent === value}
              onChange={() => setIntent(value)}
            />
            <span>
              <strong>{title}</strong>
              <span>{detail}</span>
            </span>
          </label>
        ))}
      </fieldset>
      {intent === "BACKORDER" && howMany}
      {intent === "BACKORDER" && isUser && (
        <>
          {field}
          {promo && <p class="soft">{text.promoCodeDetail}</p>}
          {age.field}
        </>
      )}
      <Failure of={problem} />
      <button
        class="button primary large"
        aria-disabled={isBusy || (intent === "BACKORDER" && isPending)}
      >
        {intent === "BACKORDER" ? text.backorderButton : text.notify}
      </button>
      {intent === "BACKORDER" && <BuyerRights />}
    </form>
  );
}

function Backordered({ order }: { order: Order }) {
  const text = messages.waitlist;
  const position = order.position ?? 1;
  return (
    <section class="status-panel stack">
      <h2>{text.title}</h2>
      <p class="number">
        {position}
        <small>{ordinalEnding(position)}</small>
      </p>
      <p>{text.detail({ ahead: position - 1 })}</p>
      <div class="row">
        <a class="button" href={`/orders/${order.id}`}>
          {text.showOrder}
        </a>
      </div>
    </section>
  );
}
