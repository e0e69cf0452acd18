import type { InputHTMLAttributes, LooseInputHTMLAttributes } from "preact";
import { useId, useRef } from "preact/hooks";

type Props = Omit<LooseInputHTMLAttributes, "id"> & {
  label: string;
  hint?: string;
  list?: string;
  isInvalid?: boolean;
};

/**
 * An input with its label and hint. It becomes a text area for a value that has line breaks, as one
 * from an import or the API may, because an input would silently remove them.
 */
export function Field({ label, hint, isInvalid = false, ...input }: Props) {
  const id = useId();
  const hasLines = useRef(false);
  hasLines.current ||= [input.defaultValue, input.value].some(
    (it) => typeof it === "string" && /[\r\n]/.test(it),
  );
  const Input = (hasLines.current ? "textarea" : "input") as "input";
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <Input
        class="input"
        id={id}
        aria-invalid={isInvalid}
        aria-describedby={hint ? `${id}-hint` : undefined}
        {...(input as InputHTMLAttributes)}
      />
      {hint && (
        <p class="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
    </div>
  );
}

/** The values of a form. Name its fields where they are sent to the API as they are. */
export type Fields<Name extends string = string> = Record<Name, string>;

/** The present values of a form by field name. */
export const fieldsIn = <Name extends string = string>(form: HTMLFormElement) =>
  Object.fromEntries(new FormData(form)) as Fields<Name>;

/** The values of a submitted form by field name. */
export const fieldsOf = <Name extends string = string>(event: SubmitEvent) => {
  event.preventDefault();
  return fieldsIn<NoInfer<Name>>(event.currentTarget as HTMLFormElement);
};
