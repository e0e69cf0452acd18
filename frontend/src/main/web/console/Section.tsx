import type { ComponentChildren } from "preact";
import { useId } from "preact/hooks";

type Props = {
  title: ComponentChildren;
  /** How many of the board's twelve columns the section takes. */
  span?: number;
  /** Shown at the end of the heading's line. */
  aside?: ComponentChildren;
  /** Whether the content is outdated, and about to be replaced. */
  isBusy?: boolean;
  children: ComponentChildren;
};

/** A section of a board. */
export function Section({ title, span = 12, aside, isBusy, children }: Props) {
  const id = useId();
  return (
    <section style={{ "--span": span }} aria-labelledby={id} aria-busy={isBusy}>
      <header>
        <h2 id={id}>{title}</h2>
        {aside}
      </header>
      {children}
    </section>
  );
}
