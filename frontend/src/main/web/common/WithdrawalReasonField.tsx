import { useId } from "preact/hooks";
import type { WithdrawalReason } from "./api";

type Props<Value> = {
  label: string;
  hint?: string;
  /** The text of each option. The key "" stands for no reason. */
  names: Record<WithdrawalReason, string> & { ""?: string };
  value: Value;
  onChange: (value: Value) => void;
};

/** Asks why wine is returned, which decides whether the rest of the order keeps its terms. */
export function WithdrawalReasonField<Value extends WithdrawalReason | "">({
  label,
  hint,
  names,
  value,
  onChange,
}: Props<Value>) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select
        class="input"
        id={id}
        aria-describedby={hint && `${id}-hint`}
        value={value}
        onChange={({ currentTarget }) => onChange(currentTarget.value as Value)}
      >
        {Object.entries(names).map(([reason, name]) => (
          <option value={reason}>{name}</option>
        ))}
      </select>
      {hint && (
        <p class="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
    </div>
  );
}
