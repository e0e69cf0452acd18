import { useState } from "preact/hooks";
import { messages } from "../messages";

/** The API's maximum for one wine. */
const MOST = 999;

type Props = {
  id: string;
  label: string;
  value: number;
  least?: number;
  available: number;
  onChange: (value: number) => void;
};

/** The number of bottles: a field, and two buttons that change it by one. */
export function Quantity({ id, label, value, least = 1, available, onChange }: Props) {
  const [input, setInput] = useState<string>();
  const text = messages.quantity;
  const isTooMany = value > available;
  const change = (next: number) => {
    setInput(undefined);
    onChange(Math.min(MOST, Math.max(least, next)));
  };
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <div class="quantity">
        <button type="button" aria-label={text.fewer} onClick={() => change(value - 1)}>
          −
        </button>
        <input
          id={id}
          inputmode="numeric"
          autocomplete="off"
          value={input ?? value}
          aria-invalid={isTooMany}
          aria-describedby={isTooMany ? `${id}-error` : undefined}
          onInput={({ currentTarget }) => {
            setInput(currentTarget.value);
            const next = Number(currentTarget.value);
            if (Number.isInteger(next) && next >= least && next <= MOST) onChange(next);
          }}
          onBlur={() => setInput(undefined)}
        />
        <button type="button" aria-label={text.more} onClick={() => change(value + 1)}>
          +
        </button>
      </div>
      {isTooMany && (
        <p class="error" id={`${id}-error`}>
          {text.tooMany({ left: available })}
        </p>
      )}
    </div>
  );
}
