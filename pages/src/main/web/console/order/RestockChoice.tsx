import { text } from "../text";

/** Staff have to choose, because a default would put broken bottles on sale or write good ones off. */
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
