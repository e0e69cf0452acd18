import type { RefObject } from "preact";
import { useState } from "preact/hooks";
import type { PaymentMethod } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { duration, money, secondsOf } from "../../common/format";
import { member } from "../../common/member";
import { repeatWhileAway } from "../../common/postOnce";
import { call } from "../../common/session";
import { shop } from "../../common/shop";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { orderTexts } from "../../messages/later";
import { useAgeConfirmation } from "../useAgeConfirmation";
import { fulfilmentIn } from "../useFulfilmentChoice";
import type { OrderProps } from "./OrderProps";
import { PayButton } from "./PayButton";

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
  const [picked, pick] = useState<PaymentMethod>();
  if (!data) return problem ? <Failure of={problem} /> : <progress aria-label={text.question} />;

  const ways = data.ways.filter(({ way }) => way !== order.directPayment?.way);
  const possible = ways.map(({ way }) => way).filter((way) => way !== "AT_PICKUP" || !isDelivery);
  const chosen = possible.find((way) => way === picked) ?? possible[0];
  // Only the first choice moves the deadline.
  const hintOf = (way: PaymentMethod, within: string | undefined) =>
    possible.includes(way)
      ? within && !order.directPayment && text.keptFor({ time: duration(secondsOf(within)) })
      : text.needsPickup;
  if (ways.length === 0) return <p class="notice ways">{text.none}</p>;
  return (
    <>
      {ways.some(({ way }) => way !== "PROVIDER") && (
        <fieldset class="stack ways">
          <legend>{text.question}</legend>
          {ways.map(({ way, within }) => (
            <label class="check" key={way}>
              <input
                type="radio"
                name="way"
                value={way}
                checked={way === chosen}
                disabled={!possible.includes(way)}
                onChange={() => pick(way)}
              />
              <span>
                {text.names[way]}
                <br />
                <small class="soft">{hintOf(way, within)}</small>
              </span>
            </label>
          ))}
        </fieldset>
      )}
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
    const path = apiPath("/api/orders/{id}/way-to-pay", { id: order.id });
    const body = {
      way,
      termsVersion: shop.terms,
      shownTotal: total,
      ...confirmed,
      ...(fulfilment && { fulfilment }),
    };
    // The order is also loaded after a refusal, because its total may have risen.
    return run(() => repeatWhileAway(() => call("PUT", path, { body })).finally(reload));
  };
  return (
    <>
      {isUnconfirmed && !problem && <p class="notice">{text.needsConfirmation}</p>}
      {age.field}
      <button class="button primary large" type="button" aria-disabled={isBusy} onClick={choose}>
        {text.choose[way]({ amount: money(total) })}
      </button>
      {/* Here the pause bars only these payment methods, and not all orders. */}
      <Failure
        of={
          problem?.code === "ORDERING_PAUSED"
            ? { ...problem, code: "DIRECT_PAYMENT_PAUSED" }
            : problem
        }
      />
    </>
  );
}
