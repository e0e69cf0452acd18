import type { ComponentChildren, Ref } from "preact";
import { useState } from "preact/hooks";
import { placeIn } from "../common/address";
import { defaultAddress } from "../common/AddressFields";
import type { Address, Api, Fulfilment, OrderCheckout, Store } from "../common/api";
import { money } from "../common/format";
import { localized } from "../common/language";
import { useLoaded } from "../common/useLoaded";
import { user } from "../common/user";
import { messages } from "../messages";
import { delivery } from "../messages/later";
import { useFormDraft } from "./checkoutDraft";
import { Collapsed } from "./Collapsed";
import { PricedAddress, type Goods } from "./PricedAddress";
import { costOfDelivery } from "./useDeliveryCost";

const DELIVERY = "DELIVERY";

/** What the checkout knows before it shows the fields. */
type Start = Pick<OrderCheckout, "addressQuote"> & {
  addressRules?: OrderCheckout["addressRules"] | undefined;
  saved?: OrderCheckout["saved"] | undefined;
  /** Whether the customer may have saved choices that could not be loaded. */
  isSavedUnknown: boolean;
  /** The basket brings its own list, because only users can load `/api/stores`. */
  stores?: Store[] | undefined;
  /** The name that the basket shows or asks for. */
  recipient?: string | undefined;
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
  const isOrder = "id" in goods;
  const stores = useLoaded(isOpen && isOrder ? "/api/stores" : undefined).data ?? start?.stores;
  const offered = useLoaded(isOpen ? "/api/fulfilment" : undefined).data;
  const [choice, choose] = useState<string>();
  const [quote, onQuote] = useState<Api["DeliveryQuote"]>();
  const [draft, drafting] = useFormDraft("fulfilment", draftIn);
  if (!isOpen || !offered) return { deliveryCost: 0, fields: null };

  const text = messages.fulfilment;
  const places = [...(stores ?? []).map(({ id }) => id), ...(offered.delivery ? [DELIVERY] : [])];
  // Without the saved choices, a default could be the opposite of what the customer expects.
  const fallback = stores && !(start?.isSavedUnknown && places.length > 1) ? places[0] : undefined;
  const entered = (isOrder && goods.fulfilment) || draft;
  const saved = start?.saved;
  const last = saved?.storeId ?? saved?.fulfilmentType;
  const place = [choice, placeOf(entered), last, fallback].find((it) => it && places.includes(it));
  // An order keeps the prices under which it was placed.
  const prices = ("conditions" in goods && goods.conditions) || offered;
  const freeFrom = quote ? quote.freeFrom : prices.deliveryFreeFrom;
  const isPriced = place === DELIVERY && offered.deliveryVaries;
  const pricing = isPriced ? { goods, onQuote, known: start?.addressQuote } : undefined;
  const cost = quote?.cost ?? costOfDelivery(prices, goods.subtotal);
  const deliveryCost = place === DELIVERY ? cost : 0;
  const option = (value: string) => ({
    value,
    checked: value === place,
    onChange: () => choose(value),
  });
  const store = stores?.find(({ id }) => id === place);
  const lastAddress = defaultAddress(saved?.addresses, start?.addressRules?.countries);
  const isKnown = !entered && !!place && place === last && !!(store ?? lastAddress);
  const summary =
    isKnown &&
    (store ? (
      <b>{text.collectAt({ store: localized(store.name) })}</b>
    ) : (
      <>
        <b>{delivery.to({ recipient: lastAddress!.address.recipient })}</b> (
        {priceOf(cost, offered.deliveryVaries && !quote)})<br />
        {placeIn(lastAddress!.address)}
        {quote?.export && <small> {delivery.export}</small>}
      </>
    ));
  const fields = (
    <Collapsed label={text.label} summary={summary}>
      {stores && (
        <form class="stack" ref={form} {...drafting} onSubmit={(event) => event.preventDefault()}>
          <fieldset class="places">
            <legend>{text.label}</legend>
            {offered.delivery && (
              <Place
                {...option(DELIVERY)}
                title={text.deliver}
                price={priceOf(cost, offered.deliveryVaries && !quote)}
              >
                {offered.deliveryDays && delivery.time({ days: offered.deliveryDays })}{" "}
                {cost > 0 && freeFrom && text.freeFrom({ amount: money(freeFrom) })}
              </Place>
            )}
            {stores.map(({ id, name, address, hours }) => (
              <Place
                key={id}
                {...option(id)}
                title={text.collectAt({ store: localized(name) })}
                price={delivery.free}
              >
                {localized(address)}, {localized(hours)}
              </Place>
            ))}
          </fieldset>
          {place === DELIVERY && (
            <PricedAddress
              pricing={pricing}
              present={entered?.address && entered}
              addresses={saved?.addresses}
              rules={start?.addressRules}
              recipient={start?.recipient ?? user.get()?.name}
              isRecipientKnown={start?.recipient !== undefined}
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
            {text.cost({ amount: money(deliveryCost) })}
          </p>
        )
      )}
    </Collapsed>
  );
  const vatPercent = (place === DELIVERY && offered.vatVaries ? quote : offered)?.vatPercent;
  return { deliveryCost, fields, isDelivery: place === DELIVERY, vatPercent, quote };
}

const placeOf = (fulfilment: Fulfilment | undefined) =>
  fulfilment?.type === DELIVERY ? DELIVERY : fulfilment?.storeId;

function priceOf(cost: number, isEstimate: boolean) {
  const price = cost > 0 ? money(cost) : delivery.free;
  return isEstimate ? delivery.estimated({ price }) : price;
}

type PlaceProps = {
  value: string;
  checked: boolean;
  onChange: () => void;
  title: string;
  price: string;
  children: ComponentChildren;
};

const Place = ({ title, price, children, ...radio }: PlaceProps) => (
  <label class="check">
    <input type="radio" name="place" required {...radio} />
    <span>{title}</span> <b>{price}</b> <small class="soft">{children}</small>
  </label>
);

/** Leaves out a blank address, which would hide the saved ones of a visitor who then logs in. */
function draftIn(form: HTMLFormElement): Fulfilment {
  const { address, ...choice } = fulfilmentIn(form)!;
  return address?.phone || address?.postalCode || address?.line1 ? { ...choice, address } : choice;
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
