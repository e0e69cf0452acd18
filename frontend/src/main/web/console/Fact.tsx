import type { ComponentChildren } from "preact";
import { number } from "../common/format";

/** A line of a `dl` with the class `facts`. */
export const Fact = ({ name, children }: { name: string; children: ComponentChildren }) => (
  <div>
    <dt>{name}</dt>
    <dd class="amount">{children}</dd>
  </div>
);

/** A count, or a formatted amount, in a `dl` with the class `stats`. */
export const Figure = ({ name, value }: { name: string; value: number | string }) => (
  <div>
    <dt>{name}</dt>
    <dd>{typeof value === "number" ? number(value) : value}</dd>
  </div>
);
