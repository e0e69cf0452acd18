import { messages } from "../messages";
import { useLaterPages } from "./useLaterPages";

/** The fields of an address. Only members need them, so they are not part of the first download. */
export function LaterAddressFields() {
  const later = useLaterPages();
  const text = messages.fulfilment;
  if (later === "failed")
    return (
      <p class="notice danger" role="alert">
        {text.notLoaded}
      </p>
    );
  return later ? <later.AddressFields /> : <progress aria-label={text.deliver} />;
}
