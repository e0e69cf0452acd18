import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";

type Props = {
  title: string;
  /** The saved values in words. A new entry has none, and starts unfolded. */
  saved: string | undefined;
  /** Unfolds the fields, because they show an error. */
  hasError?: boolean;
  children: ComponentChildren;
};

/** The fields of one entry of a list, such as a delivery zone, folded to a summary. */
export function FoldedFields({ title, saved, hasError = false, children }: Props) {
  const details = useRef<HTMLDetailsElement>(null);
  const [isEdited, setEdited] = useState(false);
  const unfold = () => void (details.current!.open = true);
  useEffect(() => void (hasError && unfold()), [hasError]);
  return (
    <details class="folded-fields" ref={details} open={!saved} onInvalidCapture={unfold}>
      <summary>
        <b>{title}</b> {!isEdited && <span>{saved}</span>}
      </summary>
      <fieldset class="stack" aria-label={title} onInput={() => setEdited(true)}>
        {children}
      </fieldset>
    </details>
  );
}
