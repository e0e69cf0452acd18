import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { announce } from "../common/announce";

type Props = {
  title: string;
  /** Whether the status is final, so that there is no deadline to count down to. */
  settled?: boolean;
  /**
   * Whether the panel contains form fields, which must keep their values when the title changes.
   */
  hasFields?: boolean;
  children?: ComponentChildren;
};

/** The customer's status in an order or a sale. A page has at most one. */
export function StatusPanel({ title, settled = false, hasFields = false, children }: Props) {
  useEffect(() => announce(title), [title]);
  return (
    <section class={`status-panel stack ${settled ? "settled" : ""}`} key={hasFields ? "" : title}>
      <h2>{title}</h2>
      {children}
    </section>
  );
}
