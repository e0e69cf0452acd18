import type { RefObject } from "preact";
import { messages } from "../../messages";
import type { Order } from "../../common/api";
import { money } from "../../common/format";
import { Failure } from "../../common/Failure";
import { useAction } from "../../common/useAction";
import { fulfilmentIn } from "../useFulfilmentChoice";
import { leaveFor, startSession } from "./paymentSession";
import { useAgeConfirmation } from "../useAgeConfirmation";

type Props = {
  order: Order;
  total: number;
  /** The form with the choice of pick-up or delivery, if the customer has not chosen yet. */
  form: RefObject<HTMLFormElement>;
};

/** Starts an online payment. */
export function PayButton({ order, total, form }: Props) {
  const { isBusy, problem, run } = useAction();
  const age = useAgeConfirmation(!order.confirmedAge);
  const pay = () => {
    if (form.current && !form.current.reportValidity()) return;
    const confirmed = age.confirm();
    if (!confirmed) return;
    const fulfilment = fulfilmentIn(form.current);
    const chosen = { ...confirmed, ...(fulfilment && { fulfilment }) };
    return run(async () => leaveFor(await startSession(order, chosen), order));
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
