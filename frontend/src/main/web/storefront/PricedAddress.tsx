import type { ComponentProps } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { AddressFields } from "../common/AddressFields";
import type { Api, Order } from "../common/api";
import { Failure } from "../common/Failure";
import { retryWhileUnavailable } from "../common/postOnce";
import { call } from "../common/session";
import { useAction } from "../common/useAction";
import { messages } from "../messages";
import { delivery as text } from "../messages/later";

/** What a delivery is priced for: the wines of a checkout, or an unpaid order. */
export type Goods = { subtotal: number; bottles: number } | Order;

type Pricing = {
  goods: Goods;
  /** Gets undefined while the price for the typed address is not known. */
  onQuote: (quote: Api["DeliveryQuote"] | undefined) => void;
  /** A price that came with the checkout, and so needs no request. */
  known: Api["AddressQuote"] | undefined;
};

type Props = ComponentProps<typeof AddressFields> & { pricing: Pricing | undefined };

type QuoteProps = Pick<Pricing, "onQuote"> & {
  query: Api["DeliveryQuery"];
  known: Api["DeliveryQuote"] | undefined;
};

/** The milliseconds without a change after which the price is requested. */
const DEBOUNCE_MILLIS = 300;

/** The fields of an address. With `pricing`, they also find out what the delivery there costs. */
export const PricedAddress = ({ pricing, ...start }: Props) => (
  <AddressFields
    {...start}
    forPlace={(place) => {
      if (!pricing) return null;
      const { goods, onQuote, known } = pricing;
      const query = { ...place, ...("id" in goods ? { orderId: goods.id } : goods) };
      const isKnown =
        known?.country === place.country &&
        known.postalCode === place.postalCode &&
        known.subtotal === goods.subtotal;
      return (
        <Quote
          key={JSON.stringify([query, goods.subtotal])}
          query={query}
          known={isKnown ? known.quote : undefined}
          onQuote={onQuote}
        />
      );
    }}
  />
);

/**
 * Requests one price. A change of the place or the goods replaces this component, so a late response
 * to an earlier question is never shown.
 */
function Quote({ query, known, onQuote }: QuoteProps) {
  const [quote, setQuote] = useState(known);
  const { problem, run } = useAction();
  const element = useRef<HTMLDivElement>(null);
  const isRejected = problem?.code === "COUNTRY_NOT_SERVED";
  const send = () => call("POST", "/api/addresses/quotes", { body: query });
  const requestPrice = () => void run(async () => setQuote(await retryWhileUnavailable(send)));

  useEffect(() => {
    if (known) return;
    const timer = setTimeout(requestPrice, DEBOUNCE_MILLIS);
    return () => clearTimeout(timer);
  }, []);

  useLayoutEffect(() => {
    onQuote(quote);
    if (quote) return () => onQuote(undefined);
    // The form is invalid without a price, so that no customer orders before they have seen it.
    const name = query.postalCode ? "postalCode" : "line1";
    const field = element.current!.closest("form")!.elements.namedItem(name) as HTMLInputElement;
    field.setCustomValidity(isRejected ? messages.problems.COUNTRY_NOT_SERVED : text.notPriced);
    return () => field.setCustomValidity("");
  }, [quote, isRejected]);

  return (
    <>
      <div ref={element} hidden={!problem}>
        <Failure of={problem} />
        {!isRejected && (
          <button class="link" type="button" onClick={requestPrice}>
            {text.priceAgain}
          </button>
        )}
      </div>
      {quote?.export && <p class="notice">{text.export}</p>}
    </>
  );
}
