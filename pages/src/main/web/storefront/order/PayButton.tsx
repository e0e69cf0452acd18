import type { RefObject } from "preact";
import { messages } from "../../messages";
import type { Order, PaymentSession } from "../../common/api";
import { money } from "../../common/format";
import { go } from "../../common/router";
import { call } from "../../common/session";
import { shop } from "../../common/shop";
import { Failure } from "../../common/Failure";
import { repeatWhileAway } from "../../common/postOnce";
import { useAction } from "../../common/useAction";
import { fulfilmentIn } from "../useFulfilmentChoice";

type Props = {
  order: Order;
  total: number;
  /** Has the choice of pick-up or delivery, if it is still open. */
  form: RefObject<HTMLFormElement>;
};

/** Opens the payment provider's page, or the shop's own if the provider's script needs one. */
export function PayButton({ order, total, form }: Props) {
  const { isBusy, problem, run } = useAction();
  const pay = () => {
    if (form.current && !form.current.reportValidity()) return;
    const fulfilment = fulfilmentIn(form.current);
    return run(async () => {
      const path = `/api/orders/${order.id}`;
      // All winners of a release press this button within seconds.
      if (fulfilment)
        await repeatWhileAway(() => call("PUT", `${path}/fulfilment`, { body: fulfilment }));
      const body = { termsVersion: shop.terms };
      const start = () => call<PaymentSession>("POST", `${path}/payment-sessions`, { body });
      go((await repeatWhileAway(start)).url);
    });
  };
  return (
    <>
      <button class="button primary large" type="button" aria-disabled={isBusy} onClick={pay}>
        {messages.status.toPay.pay(money(total))}
      </button>
      <Failure of={problem} />
    </>
  );
}
