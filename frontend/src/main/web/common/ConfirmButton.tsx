import type { ComponentChildren } from "preact";
import { useId, useRef } from "preact/hooks";
import { DialogFields } from "./DialogFields";
import { Failure } from "./Failure";
import { fieldsOf, type Fields } from "./Field";
import { useAction } from "./useAction";

type Props<Name extends string> = {
  label: string;
  /** Label of the button that confirms, if it differs. */
  confirm?: string;
  title: string;
  /** Label of the button that closes the dialog without the action. */
  cancelLabel: string;
  /** Added to the class `button`. */
  class?: string;
  action: (fields: Fields<Name>) => Promise<unknown>;
  /** Called when the dialog opens or closes. */
  onToggle?: (isOpen: boolean) => void;
  /** Keeps the action from being confirmed, for example until its consequences are shown. */
  isBlocked?: boolean;
  /** Explains the consequences, and may contain form fields. */
  children?: ComponentChildren;
};

/** A button that asks for confirmation, for actions that cannot be undone. */
export function ConfirmButton<Name extends string = string>({
  label,
  confirm = label,
  title,
  cancelLabel,
  class: look = "",
  action,
  onToggle,
  isBlocked = false,
  children,
}: Props<Name>) {
  const dialog = useRef<HTMLDialogElement>(null);
  const { isBusy, problem, run } = useAction();
  const id = useId();
  const submit = (event: SubmitEvent) => {
    const form = event.currentTarget as HTMLFormElement;
    const fields = fieldsOf<Name>(event);
    if (isBlocked) return;
    event.submitter?.focus();
    void run(async () => {
      await action(fields);
      form.reset();
      dialog.current?.close();
    });
  };
  const open = () => {
    dialog.current!.showModal();
    onToggle?.(true);
  };
  return (
    <>
      {" "}
      <button class={`button ${look}`} type="button" onClick={open}>
        {label}
      </button>
      <dialog ref={dialog} aria-labelledby={id} onClose={() => onToggle?.(false)}>
        <form class="stack" onSubmit={submit}>
          <h2 id={id}>{title}</h2>
          <DialogFields isBusy={isBusy}>{children}</DialogFields>
          <Failure of={problem} />
          <div class="row">
            <button class="button" type="button" onClick={() => dialog.current!.close()}>
              {cancelLabel}
            </button>
            <button class="button danger" aria-disabled={isBusy || isBlocked}>
              {confirm}
            </button>
          </div>
        </form>
      </dialog>
    </>
  );
}
