import type { TextareaHTMLAttributes } from "preact";
import { useId } from "preact/hooks";

type Props = Omit<TextareaHTMLAttributes, "id"> & { label: string; hint?: string | undefined };

/** A field for several lines, with its label and hint. */
export function TextArea({ label, hint, ...input }: Props) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <textarea class="input" id={id} rows={5} aria-describedby={hint && `${id}-hint`} {...input} />
      {hint && (
        <p class="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
    </div>
  );
}
