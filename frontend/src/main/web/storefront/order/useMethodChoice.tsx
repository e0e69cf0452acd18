import type { Api, PaymentMethod } from "../../common/api";
import { duration, secondsOf } from "../../common/format";
import { orderTexts } from "../../messages/later";
import { useDraft } from "../checkoutDraft";
import { Collapsed } from "../Collapsed";

const text = orderTexts.methods;

type Options = {
  isDelivery: boolean;
  /** Only the first choice of an offline payment moves the deadline. */
  movesDeadline: boolean;
  /** The method that is chosen at first, if it is possible. */
  proposed: PaymentMethod | undefined;
};

/** Returns the chosen payment method, and the field to choose it unless all is paid online. */
export function useMethodChoice(
  methods: Api["OrderPaymentMethod"][],
  { isDelivery, movesDeadline, proposed }: Options,
) {
  const [picked, pick] = useDraft("method");
  const possible = methods
    .map(({ method }) => method)
    .filter((method) => method !== "AT_PICKUP" || !isDelivery);
  const chosen = possible.find((method) => method === (picked ?? proposed)) ?? possible[0];
  const hintOf = (method: PaymentMethod, within: string | undefined) =>
    possible.includes(method)
      ? within && movesDeadline && text.keptFor({ time: duration(secondsOf(within)) })
      : text.needsPickup;
  const field = methods.some(({ method }) => method !== "PROVIDER") && (
    <Collapsed
      label={text.question}
      summary={chosen && chosen === proposed && !picked && <b>{text.names[chosen]}</b>}
    >
      <fieldset class="stack methods">
        <legend>{text.question}</legend>
        {methods.map(({ method, within }) => (
          <label class="check" key={method}>
            <input
              type="radio"
              name="paymentMethod"
              value={method}
              checked={method === chosen}
              disabled={!possible.includes(method)}
              onChange={() => pick(method)}
            />
            <span>
              {text.names[method]}
              <br />
              <small class="soft">{hintOf(method, within)}</small>
            </span>
          </label>
        ))}
      </fieldset>
    </Collapsed>
  );
  return { chosen, field };
}
