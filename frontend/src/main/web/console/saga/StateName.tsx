import type { SagaState } from "../api";
import { isCompensating } from "./stages";

/** Marks a compensation by shape, so that it does not depend on colour. */
export const UndoIcon = () => (
  <svg class="undo" viewBox="0 0 16 16" aria-hidden="true">
    <path d="M6 2 2 6l4 4M2 6h8a4 4 0 0 1 0 8H7" />
  </svg>
);

/** A state's name as in the code and the documentation. It wraps after its underscore. */
export function StateName({ state }: { state: SagaState }) {
  const [first, second] = state.split("_");
  return (
    <code class="state-name" lang="en">
      {isCompensating(state) && <UndoIcon />}
      {first}_<wbr />
      {second}
    </code>
  );
}
