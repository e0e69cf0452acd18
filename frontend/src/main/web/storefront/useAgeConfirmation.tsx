import { useRef } from "preact/hooks";
import { messages } from "../messages";
import { shop } from "../common/shop";
import { useDraft } from "./checkoutDraft";

/**
 * The box in which buyers confirm their age, in a shop where no agency checks it.
 *
 * @param confirmedAge the age that the buyer has confirmed before, and is not asked for again
 */
export function useAgeConfirmation(isNeeded: boolean, confirmedAge?: number) {
  const [isAdult = false, setAdult] = useDraft("isAdult");
  const box = useRef<HTMLInputElement>(null);
  const age = isNeeded && shop.ageToConfirm;
  const isConfirmed = !!age && (confirmedAge ?? 0) >= age;
  return {
    field: age && !isConfirmed && (
      <label class="check age">
        <input
          type="checkbox"
          ref={box}
          checked={isAdult}
          onChange={() => setAdult(!isAdult)}
          required
        />
        <span>{messages.status.toPay.age({ age, country: shop.country })}</span>
      </label>
    ),
    /** Returns the fields for the request, or points to the empty box and returns false. */
    confirm: () =>
      age ? (isConfirmed || box.current!.reportValidity()) && { confirmedAge: age } : {},
  };
}
