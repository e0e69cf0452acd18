import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { messages } from "../../messages";
import { delivery, orderTexts } from "../../messages/later";
import type { Order, OrderLine, Quote } from "../../common/api";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { money } from "../../common/format";
import { localized } from "../../common/language";
import { useQuote } from "../../common/useQuote";

type Props = {
  order: Order;
  line: OrderLine;
  /** The most units that the customer can choose. */
  max: number;
  /** The number that the dialog starts with. */
  initial: number;
  label: string;
  class?: string;
  title: string;
  cancelLabel: string;
  isPossible: (quote: Quote) => boolean;
  action: (units: { productId: string; quantity: number }) => Promise<unknown>;
  /** Renders an explanation of the consequences, using the amounts in the quote. */
  children: (quote: Quote) => ComponentChildren;
};

/**
 * Lets the customer cancel units of a line. Its dialog first says what that does to the
 * discounts, to the delivery cost and to the money.
 */
export function ReduceLineButton({
  order,
  line,
  max,
  initial,
  isPossible,
  action,
  children,
  ...words
}: Props) {
  const [input, setInput] = useState<string>();
  const units = { productId: line.productId, quantity: Number(input) };
  const isValid = Number.isInteger(units.quantity) && units.quantity >= 1 && units.quantity <= max;
  const { quote, problem } = useQuote(order, isValid ? { lines: [units] } : undefined);
  const isRefused = !!quote && !isPossible(quote);

  return (
    <ConfirmButton
      {...words}
      onToggle={(isOpen) => setInput(isOpen ? String(initial) : undefined)}
      isBlocked={!quote || isRefused}
      action={() => action(units)}
    >
      {max > 1 && (
        <Field
          label={
            line.packSize
              ? messages.wine.packs
              : line.packSize === 0
                ? messages.wine.items
                : messages.wine.quantity
          }
          type="number"
          min={1}
          max={max}
          value={input ?? initial}
          onInput={({ currentTarget }) => setInput(currentTarget.value)}
          required
        />
      )}
      <div class="stack" role="status">
        {quote && <LostTerms order={order} quote={quote} isRefused={isRefused} />}
        {quote && children(quote)}
      </div>
      <Failure of={problem} />
    </ConfirmButton>
  );
}

/**
 * Warns that the remaining wine would lose a discount or its free delivery.
 *
 * @param isRefused omits the amounts, which the quote caps at what can be withheld from a refund
 */
export function LostTerms({
  order,
  quote,
  isRefused,
}: {
  order: Order;
  quote: Quote;
  isRefused?: boolean;
}) {
  const text = orderTexts.shrinking;
  const { losesFreeDelivery } = order.boxId ? delivery.box : text;
  const { savingLost, promoCodeLost, deliveryCostAdded } = quote;
  const warning = (amount: number, reason: string, withAmount: string) =>
    amount > 0 && <p class="notice warning">{isRefused ? reason : withAmount}</p>;
  return (
    <>
      {warning(
        savingLost,
        text.wouldLoseSaving,
        [
          ...(quote.lostSavings ?? []).map((it) =>
            text.losesSaving({ name: localized(it.name), discount: money(it.amount) }),
          ),
          text.costMore({ amount: money(savingLost) }),
        ].join(" "),
      )}
      {warning(
        promoCodeLost,
        text.wouldLosePromoCode,
        `${text.losesPromoCode({ discount: money(quote.promoCodeDiscount ?? promoCodeLost) })} ${text.costMore({ amount: money(promoCodeLost) })}`,
      )}
      {warning(
        deliveryCostAdded,
        text.wouldLoseFreeDelivery,
        losesFreeDelivery({ cost: money(deliveryCostAdded) }),
      )}
    </>
  );
}
