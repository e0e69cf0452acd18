import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { invalidFields } from "../common/session";
import { orderTexts } from "../messages/later";

const text = orderTexts.checkout;

type Props = {
  /** The name of the choice, for screen readers. */
  label: string;
  /** The known choice in one line. Without it, the fields are shown. */
  summary: ComponentChildren;
  children: ComponentChildren;
};

/**
 * Shows a known choice as one line with "Change". Its hidden fields are still submitted, and they
 * appear if the browser or the API finds one invalid.
 */
export function Collapsed({ label, summary, children }: Props) {
  const [wasOpened, setOpened] = useState(false);
  const fields = useRef<HTMLDivElement>(null);
  const isOpen = wasOpened || !summary;
  // A hidden field cannot take the focus, so this does not wait for the next rendering.
  const open = () => {
    fields.current!.hidden = false;
    setOpened(true);
  };
  const change = () => {
    open();
    fields.current!.querySelector<HTMLElement>(":checked")?.focus();
  };
  const errors = invalidFields.use();
  useEffect(() => {
    const field = errors
      .map((it) =>
        fields.current!.querySelector<HTMLElement>(`[name="${it.field.split(".").at(-1)}"]`),
      )
      .find(Boolean);
    if (!field || isOpen) return;
    open();
    field.focus();
  }, [errors]);
  return (
    <>
      <div class="collapsed" hidden={isOpen}>
        <p>{!isOpen && summary}</p>
        <button class="link" type="button" onClick={change}>
          {text.change}
          <span class="visually-hidden"> {label}</span>
        </button>
      </div>
      <div
        class="stack choice"
        ref={fields}
        hidden={!isOpen}
        onInput={open}
        onInvalidCapture={open}
      >
        {children}
      </div>
    </>
  );
}
