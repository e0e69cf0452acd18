import { text } from "../text";

/**
 * Asks whether the bottles go back into stock. There is no default, because it could put broken
 * bottles on sale or write good ones off.
 */
export const RestockChoice = () => (
  <fieldset class="stack">
    <legend>{text.whatOfBottles}</legend>
    <label class="check">
      <input type="radio" name="restock" value="true" required />
      <span>{text.restock}</span>
    </label>
    <label class="check">
      <input type="radio" name="restock" value="false" required />
      <span>{text.writeOffBottles}</span>
    </label>
  </fieldset>
);
