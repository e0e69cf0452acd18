import { messages } from "../../messages";
import type { Order } from "../../common/api";
import { money } from "../../common/format";
import { Failure } from "../../common/Failure";
import { useAction } from "../../common/useAction";
import { redirectTo, startSession } from "./paymentSession";
import type { OrderChoices } from "./useOrderChoices";

/** Starts an online payment. */
export function PayButton({ order, choices }: { order: Order; choices: OrderChoices }) {
  const { isBusy, problem, run } = useAction();
  const pay = () =>
    run(() =>
      choices.submit(async (chosen) => redirectTo(await startSession(order, chosen), order)),
    );
  return (
    <>
      {choices.ageField}
      <button class="button primary large" type="button" aria-disabled={isBusy} onClick={pay}>
        {messages.status.toPay.pay({ amount: money(choices.total) })}
      </button>
      <Failure of={problem} />
    </>
  );
}
