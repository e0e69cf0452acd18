import type { RefObject } from "preact";
import type { PaymentMethod } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { money } from "../../common/format";
import { member } from "../../common/member";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { orderTexts } from "../../messages/later";
import { useAgeConfirmation } from "../useAgeConfirmation";
import { fulfilmentIn } from "../useFulfilmentChoice";
import { chooseOffline } from "./chooseOffline";
import type { OrderProps } from "./OrderProps";
import { PayButton } from "./PayButton";
import { paymentPlanOf } from "./paymentPlan";
import { useMethodChoice } from "./useMethodChoice";

const text = orderTexts.methods;

type Props = OrderProps & {
  total: number;
  /** The form with the choice of pick-up or delivery, if the customer has not chosen yet. */
  form: RefObject<HTMLFormElement>;
  isDelivery: boolean;
};

/** The payment methods that an order may use, and the button that goes on with the chosen one. */
export function MethodChoice(props: Props) {
  const { order, isDelivery } = props;
  const { data, problem } = useLoaded(apiPath("/api/orders/{id}/ways-to-pay", { id: order.id }));
  const ways = data?.ways.filter(({ way }) => way !== order.directPayment?.way) ?? [];
  const { chosen, field } = useMethodChoice(ways, {
    isDelivery,
    movesDeadline: !order.directPayment,
    proposed: paymentPlanOf(order.id)?.way,
  });
  if (!data) return problem ? <Failure of={problem} /> : <progress aria-label={text.question} />;
  if (ways.length === 0) return <p class="notice ways">{text.none}</p>;
  return (
    <>
      {field}
      {chosen === "PROVIDER" ? (
        <PayButton {...props} />
      ) : (
        chosen && <ChooseButton {...props} way={chosen} />
      )}
    </>
  );
}

function ChooseButton({
  order,
  reload,
  total,
  form,
  way,
}: Props & { way: Exclude<PaymentMethod, "PROVIDER"> }) {
  const { isBusy, problem, run } = useAction();
  const age = useAgeConfirmation(!order.confirmedAge);
  const isUnconfirmed = member.use()?.emailConfirmed === false && !order.directPayment;
  const choose = () => {
    if (form.current && !form.current.reportValidity()) return;
    const confirmed = age.confirm();
    if (!confirmed) return;
    const fulfilment = fulfilmentIn(form.current);
    const chosen = { way, shownTotal: total, ...confirmed, ...(fulfilment && { fulfilment }) };
    // The order is also loaded after a refusal, because its total may have risen.
    return run(() => chooseOffline(order, chosen).finally(reload));
  };
  return (
    <>
      {isUnconfirmed && !problem && <p class="notice">{text.needsConfirmation}</p>}
      {age.field}
      <button class="button primary large" type="button" aria-disabled={isBusy} onClick={choose}>
        {text.choose[way]({ amount: money(total) })}
      </button>
      <Failure of={problem} />
    </>
  );
}
