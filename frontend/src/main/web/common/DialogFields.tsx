import type { ComponentChildren } from "preact";

/**
 * Locks the fields of a dialog while its request is in flight, because the dialog then closes and
 * would drop later edits. The form must move the focus to its button first, or the focus is lost.
 */
export function DialogFields(props: { isBusy: boolean; children: ComponentChildren }) {
  return (
    <div class="dialog-fields" inert={props.isBusy}>
      {props.children}
    </div>
  );
}
