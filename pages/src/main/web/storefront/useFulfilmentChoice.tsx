import type { Ref } from "preact";
import { useState } from "preact/hooks";
import { messages } from "../messages";
import type { Address, Api, Fulfilment, Store } from "../common/api";
import { money } from "../common/format";
import { localized } from "../common/language";
import { useLoaded } from "../common/useLoaded";
import { PricedAddress, type Goods } from "./PricedAddress";
import { costOfDelivery } from "./useDeliveryCost";

const DELIVERY = "DELIVERY";

/** What the checkout knows before it shows the fields. */
type Start = {
  stores: Store[] | undefined;
  /** The choice of the customer's last order, which is proposed if the shop still offers it. */
  last: Fulfilment | undefined;
  /** An address that the customer has already typed for this order. */
  typed: Fulfilment | undefined;
  recipient: string | undefined;
};

/**
 * Returns the fields for choosing pick-up or delivery, and the cost of the delivery.
 *
 * @param isOpen false if the customer has already chosen, in which case there are no fields
 */
export function useFulfilmentChoice(
  form: Ref<HTMLFormElement>,
  goods: Goods,
  isOpen = true,
  start?: Start,
) {
  const stores = useLoaded(isOpen && !start ? "/api/stores" : undefined).data ?? start?.stores;
  const offered = useLoaded(isOpen ? "/api/fulfilment" : undefined).data;
  const [choice, choose] = useState<string>();
  const [quote, onQuote] = useState<Api["DeliveryQuote"]>();
  if (!isOpen || !offered) return { deliveryCost: 0, fields: null };

  const text = messages.fulfilment;
  const last = start?.typed ?? start?.last;
  const lastPlace =
    last?.address && offered.delivery
      ? DELIVERY
      : stores?.find(({ id }) => id === last?.storeId)?.id;
  const place = choice ?? lastPlace ?? stores?.[0]?.id ?? (offered.pickup ? undefined : DELIVERY);
  // An order keeps the prices under which it was placed.
  const prices = ("conditions" in goods && goods.conditions) || offered;
  const freeFrom = quote ? quote.freeFrom : prices.deliveryFreeFrom;
  const pricing = place === DELIVERY && offered.deliveryVaries ? { goods, onQuote } : undefined;
  const deliveryCost =
    place === DELIVERY ? (quote?.cost ?? costOfDelivery(prices, goods.subtotal)) : 0;
  const store = stores?.find(({ id }) => id === place);
  const fields = (
    <>
      {stores && (
        <form class="stack" ref={form} onSubmit={(event) => event.preventDefault()}>
          <div class="field">
            <label for="place">{text.label}</label>
            <select
              class="input"
              id="place"
              name="place"
              value={place}
              onChange={({ currentTarget }) => choose(currentTarget.value)}
            >
              {stores.map(({ id, name }) => (
                <option value={id}>{text.collectAt({ store: localized(name) })}</option>
              ))}
              {offered.delivery && <option value={DELIVERY}>{text.deliver}</option>}
            </select>
            {store && (
              <p class="hint">
                {localized(store.address)}, {localized(store.hours)}
              </p>
            )}
          </div>
          {place === DELIVERY && (
            <PricedAddress
              pricing={pricing}
              present={start?.typed?.address && start.typed}
              recipient={start?.recipient}
            />
          )}
        </form>
      )}
      {pricing && !quote ? (
        <p class="soft" aria-live="polite">
          {text.estimate({ amount: money(deliveryCost) })}
        </p>
      ) : (
        deliveryCost > 0 && (
          <p class="soft" aria-live="polite">
            {text.cost({ amount: money(deliveryCost) })}{" "}
            {freeFrom && text.freeFrom({ amount: money(freeFrom) })}
          </p>
        )
      )}
    </>
  );
  return { deliveryCost, fields, isDelivery: place === DELIVERY };
}

/** The chosen fulfilment; undefined if the form has no choice. */
export function fulfilmentIn(form: HTMLFormElement | null): Fulfilment | undefined {
  if (!form) return undefined;
  const { place, note, ...address } = Object.fromEntries(new FormData(form)) as Record<
    string,
    string
  >;
  return place === DELIVERY
    ? { type: "DELIVERY", address: address as Address, ...(note && { note }) }
    : { type: "PICKUP", storeId: place! };
}
