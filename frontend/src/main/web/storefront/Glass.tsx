import type { WineType } from "../common/api";

/** A coloured glass before the name of a wine type. */
export const Glass = ({ type }: { type: WineType }) => (
  <i class="glass" style={{ "--wine": `var(--${type.toLowerCase()})` }} />
);
