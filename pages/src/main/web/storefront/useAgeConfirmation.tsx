import { useRef } from "preact/hooks";
import { messages } from "../messages";
import { shop } from "../common/shop";

/** The box in which buyers confirm their age, in a shop where no agency checks it. */
export function useAgeConfirmation(isNeeded: boolean) {
  const box = useRef<HTMLInputElement>(null);
  const age = isNeeded && shop.ageToConfirm;
  return {
    field: age && (
      <label class="check age">
        <input type="checkbox" ref={box} required />
        <span>{messages.status.toPay.age({ age, country: shop.country })}</span>
      </label>
    ),
    /** Returns the fields for the request, or points to the empty box and returns false. */
    confirm: () => (age ? box.current!.reportValidity() && { confirmedAge: age } : {}),
  };
}
