import { TextArea } from "../../common/TextArea";
import { orderTexts } from "../../messages/later";
import { useDraft } from "../checkoutDraft";

const text = orderTexts.gift;

const LENGTH_MAX = 300;

/** Offers a gift message in the checkout. Its field appears only on request. */
export function useGiftMessage() {
  const [typed, setTyped] = useDraft("giftMessage");
  const isWanted = typed !== undefined;
  return {
    message: typed?.trim(),
    fields: (
      <div class="stack">
        <label class="check">
          <input
            type="checkbox"
            checked={isWanted}
            onChange={() => setTyped(isWanted ? undefined : "")}
          />
          <span>{text.wanted}</span>
        </label>
        {isWanted && (
          <TextArea
            name="giftMessage"
            label={text.message}
            hint={text.hint({ max: LENGTH_MAX })}
            rows={3}
            maxLength={LENGTH_MAX}
            value={typed}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
        )}
      </div>
    ),
  };
}
