import { messages } from "../messages";
import type { AddressProps } from "./laterSlots";
import type { OrderProps } from "./order/OrderProps";
import { useLaterPages } from "./useLaterPages";

/** The fields of an address. Only members need them, so they are not part of the first download. */
export function LaterAddressFields(props: AddressProps) {
  const later = useLaterPages();
  const text = messages.fulfilment;
  if (later === "failed")
    return (
      <p class="notice danger" role="alert">
        {text.notLoaded}
      </p>
    );
  return later ? <later.PricedAddress {...props} /> : <progress aria-label={text.deliver} />;
}

/** The offer to add an order to an earlier one is downloaded together with the address fields. */
export function LaterAddToBox(props: OrderProps & { isFolded: boolean }) {
  const later = useLaterPages();
  return later && later !== "failed" ? <later.AddToBox {...props} /> : null;
}
