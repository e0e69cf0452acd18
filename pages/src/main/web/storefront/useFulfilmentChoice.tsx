import type { Ref } from "preact";
import { useState } from "preact/hooks";
import { messages } from "../messages";
import type { Address, Fulfilment, FulfilmentTypes } from "../common/api";
import { money } from "../common/format";
import { localized } from "../common/language";
import { isLoggedIn } from "../common/session";
import { useLoaded } from "../common/useLoaded";
import { addressSlot } from "./addressSlot";

const DELIVERY = "DELIVERY";

/**
 * Returns the fields for choosing pick-up or delivery, and the cost of the delivery.
 *
 * @param isOpen false if the customer has already chosen, in which case there are no fields
 */
export function useFulfilmentChoice(form: Ref<HTMLFormElement>, subtotal: number, isOpen = true) {
  const stores = useLoaded(isOpen && isLoggedIn() ? "/api/stores" : undefined).data;
  const offered = useLoaded(isOpen ? "/api/fulfilment" : undefined).data;
  const [choice, choose] = useState<string>();
  if (!isOpen || !offered) return { deliveryCost: 0, fields: null };

  const text = messages.fulfilment;
  const place = choice ?? stores?.[0]?.id ?? (offered.pickup ? undefined : DELIVERY);
  const { deliveryFreeFrom: freeFrom } = offered;
  const deliveryCost = place === DELIVERY ? costOfDelivery(offered, subtotal) : 0;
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
          {place === DELIVERY && <addressSlot.Fields />}
        </form>
      )}
      {deliveryCost > 0 && (
        <p class="soft">
          {text.cost({ amount: money(deliveryCost) })}{" "}
          {freeFrom && text.freeFrom({ amount: money(freeFrom) })}
        </p>
      )}
    </>
  );
  return { deliveryCost, fields };
}

const costOfDelivery = (offered: FulfilmentTypes, subtotal: number) =>
  subtotal < (offered.deliveryFreeFrom ?? Infinity) ? (offered.deliveryCost ?? 0) : 0;

/**
 * Returns the delivery cost for this subtotal if the shop offers no pick-up, so that every order
 * has to pay it. Otherwise it returns 0.
 */
export function useDeliveryCost(subtotal: number): number {
  const offered = useLoaded("/api/fulfilment").data;
  return offered && !offered.pickup ? costOfDelivery(offered, subtotal) : 0;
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
