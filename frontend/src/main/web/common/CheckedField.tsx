import type { ComponentProps } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import { Field } from "./Field";
import { invalidFields } from "./session";

type Props = ComponentProps<typeof Field> & {
  /** The end of the field's path in a request, such as `address.phone`. */
  path: string;
  advice: string;
};

/**
 * A field that only the API can check. Once a request is rejected because of it, it takes the focus
 * and shows the advice until it is edited.
 */
export function CheckedField({ path, advice, ...field }: Props) {
  const errors = invalidFields.use();
  const [outdated, setOutdated] = useState(errors);
  const isInvalid = errors !== outdated && errors.some((it) => it.field.endsWith(path));
  const element = useRef<HTMLDivElement>(null);
  const id = useId();
  useEffect(() => {
    if (isInvalid && errors[0]!.field.endsWith(path))
      element.current!.querySelector("input")!.focus();
  }, [errors]);
  return (
    <div class="field" ref={element} onInput={() => setOutdated(errors)}>
      <Field {...field} {...(isInvalid && { isInvalid, "aria-describedby": id })} />
      {isInvalid && (
        <p class="error" id={id}>
          {advice}
        </p>
      )}
    </div>
  );
}
