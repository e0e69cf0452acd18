import type { InputHTMLAttributes, LooseInputHTMLAttributes } from "preact";
import { useId } from "preact/hooks";

type Props = Omit<LooseInputHTMLAttributes, "id"> & {
  label: string;
  hint?: string;
  list?: string;
  isInvalid?: boolean;
};

/** An input with its label and hint. */
export function Field({ label, hint, isInvalid = false, ...input }: Props) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input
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

/** The values of a submitted form by field name. */
export const fieldsOf = <Name extends string = string>(event: SubmitEvent) => {
  event.preventDefault();
  return Object.fromEntries(new FormData(event.currentTarget as HTMLFormElement)) as Fields<
    NoInfer<Name>
  >;
};
