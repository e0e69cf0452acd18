import type { RefObject } from "preact";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import type { Api, Order } from "../../common/api";
import { money } from "../../common/format";
import { go } from "../../common/router";
import { Away, call, isRefusal, shownTotalKey } from "../../common/session";
import { shop } from "../../common/shop";
import { Failure } from "../../common/Failure";
import { repeatWhileAway } from "../../common/postOnce";
import { useAction } from "../../common/useAction";
import { fulfilmentIn } from "../useFulfilmentChoice";
import { leaveNote } from "./checkoutNote";
import { useAgeConfirmation } from "../useAgeConfirmation";

/**
 * The request is retried this often, because all winners of a release press the button within
 * seconds.
 */
const ATTEMPTS = 6;

type Props = {
  order: Order;
  total: number;
  /** The form with the choice of pick-up or delivery, if the customer has not chosen yet. */
  form: RefObject<HTMLFormElement>;
};

/** Opens the payment provider's page, or the shop's own if the provider's script needs one. */
export function PayButton({ order, total, form }: Props) {
  const { isBusy, problem, run } = useAction();
  const age = useAgeConfirmation(!order.confirmedAge);
  const pay = () => {
    if (form.current && !form.current.reportValidity()) return;
    const confirmed = age.confirm();
    if (!confirmed) return;
    const fulfilment = fulfilmentIn(form.current);
    return run(async () => {
      const { url, amount } = await repeatWhileAway(
        () => startSession(order.id, { ...confirmed, ...(fulfilment && { fulfilment }) }),
        ATTEMPTS,
      );
      sessionStorage.setItem(shownTotalKey(order.id), `${amount}`);
      leaveNote(order);
      go(url);
    });
  };
  return (
    <>
      {age.field}
      <button class="button primary large" type="button" aria-disabled={isBusy} onClick={pay}>
        {messages.status.toPay.pay({ amount: money(total) })}
      </button>
      <Failure of={problem} />
    </>
  );
}

/** No money moves yet, so the request can be repeated if the provider is too busy. */
async function startSession(id: string, chosen: Api["Start"]) {
  try {
    const body = { termsVersion: shop.terms, ...chosen };
    return await call("POST", apiPath("/api/orders/{id}/payment-sessions", { id }), { body });
  } catch (error) {
    const isBusy = isRefusal(error, "PAYMENT_UNAVAILABLE");
    throw isBusy ? new Away(error.retryAfter) : error;
  }
}
