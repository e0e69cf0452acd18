import type { ComponentChildren } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import type { ChangeProps } from "../common/Change";
import { DialogFields } from "../common/DialogFields";
import { Failure } from "../common/Failure";
import { fieldsIn, fieldsOf, type Fields } from "../common/Field";
import { useAction } from "../common/useAction";
import { clearOutcome, showOutcome } from "./Outcome";
import { text } from "./text";

type DialogProps = {
  /** The label of the button, and the heading of the dialog. */
  title: string;
  /** Marks the main action of the page. A page has at most one. */
  isMain?: boolean;
  /** Makes room for a table, or for fields in several columns. */
  isWide?: boolean;
  onOpen?: () => void;
  children: ComponentChildren;
};

/** A button that opens a dialog. What was typed there is kept when the dialog is closed. */
export function DialogButton({ title, isMain, isWide, onOpen, children }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();
  const open = () => {
    clearOutcome();
    onOpen?.();
    dialog.current!.showModal();
  };
  return (
    <div class="action">
      <button
        class={isMain ? "button primary" : "button"}
        type="button"
        aria-haspopup="dialog"
        onClick={open}
      >
        {title}
      </button>
      <dialog ref={dialog} class={isWide ? "wide" : ""} aria-labelledby={id}>
        <div class="row">
          <h2 id={id}>{title}</h2>
          <button class="link push" type="button" onClick={() => dialog.current!.close()}>
            {text.closeDialog}
          </button>
        </div>
        {children}
      </dialog>
    </div>
  );
}

type Props<Name extends string, Result> = DialogProps &
  Omit<ChangeProps<Name>, "action" | "successMessage"> & {
    /** @param before the values that the form had before the user edited it */
    action: (fields: Fields<Name>, before: Fields<Name>) => Promise<Result>;
    /** The confirmation that the page shows afterwards. */
    successMessage?: string | ((result: Result) => string);
  };

/** A button that opens the form for one change. The form closes when the change has been made. */
export function Action<Name extends string = string, Result = unknown>({
  button,
  successMessage,
  isDangerous,
  isCumulative,
  action,
  onOpen,
  children,
  ...dialog
}: Props<Name, Result>) {
  const { isBusy, problem, run } = useAction();
  const element = useRef<HTMLFormElement>(null);
  const before = useRef<Fields<Name> | undefined>(undefined);
  const hasUnsavedInput = useRef(false);
  const open = () => {
    if (!hasUnsavedInput.current) before.current = fieldsIn(element.current!);
    onOpen?.();
  };
  const submit = (event: SubmitEvent) => {
    const form = event.currentTarget as HTMLFormElement;
    const fields = fieldsOf<Name>(event);
    event.submitter?.focus();
    void run(async () => {
      const result = await action(fields, before.current ?? fields);
      hasUnsavedInput.current = false;
      if (isCumulative) form.reset();
      form.closest("dialog")?.close();
      if (successMessage)
        showOutcome(typeof successMessage === "string" ? successMessage : successMessage(result));
    });
  };
  return (
    <DialogButton {...dialog} onOpen={open}>
      <form
        class="stack"
        ref={element}
        onInput={() => (hasUnsavedInput.current = true)}
        onSubmit={submit}
      >
        <DialogFields isBusy={isBusy}>{children}</DialogFields>
        <Failure of={problem} />
        <button class={isDangerous ? "button danger" : "button primary"} aria-disabled={isBusy}>
          {button}
        </button>
      </form>
    </DialogButton>
  );
}

type MoreProps = {
  /** Distinguishes the menu of a section from that of the page. */
  label?: string;
  /** Actions, buttons that ask for confirmation, and links with the class `button`. */
  children: ComponentChildren;
};

/**
 * The menu of all actions but the main one. It is a disclosure, so Tab moves through it. Its button
 * is hidden if the reader has none of these actions.
 */
export function MoreActions({ label = text.moreActions, children }: MoreProps) {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const id = useId();
  useEffect(() => {
    if (!isOpen) return;
    const leave = ({ target }: Event) => {
      if (!button.current!.parentElement!.contains(target as Node)) setOpen(false);
    };
    const events = ["pointerdown", "focusin"];
    events.forEach((it) => addEventListener(it, leave));
    return () => events.forEach((it) => removeEventListener(it, leave));
  }, [isOpen]);
  // The button takes the focus before a dialog opens, so that the dialog returns it there.
  const close = () => {
    if (!isOpen) return;
    button.current!.focus();
    setOpen(false);
  };
  return (
    <div class="more-actions" onKeyDown={({ key }) => key === "Escape" && close()}>
      <button
        ref={button}
        class="button"
        type="button"
        aria-expanded={isOpen}
        aria-controls={id}
        onClick={() => setOpen(!isOpen)}
      >
        {label}
      </button>
      <div id={id} onClickCapture={close}>
        {children}
      </div>
    </div>
  );
}
