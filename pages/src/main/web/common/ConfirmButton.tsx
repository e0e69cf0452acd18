import type { ComponentChildren } from "preact";
import { useId, useRef } from "preact/hooks";
import { Failure } from "./Failure";
import { fieldsOf } from "./Field";
import { useAction } from "./useAction";

type Props = {
  label: string;
  title: string;
  /** Label of the button that closes the dialog without the action. */
  keep: string;
  /** Added to the class `button`. */
  class?: string;
  action: (fields: Record<string, string>) => Promise<unknown>;
  /** The consequences, and fields of the form. */
  children?: ComponentChildren;
};

/** A button that asks for confirmation, for actions that cannot be undone. */
export function ConfirmButton({ label, title, keep, class: look = "", action, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const { isBusy, problem, run } = useAction();
  const id = useId();
  const submit = (event: SubmitEvent) => {
    const form = event.currentTarget as HTMLFormElement;
    const fields = fieldsOf(event);
    void run(async () => {
      await action(fields);
      form.reset();
      dialog.current?.close();
    });
  };
  return (
    <>
      <button class={`button ${look}`} type="button" onClick={() => dialog.current!.showModal()}>
        {label}
      </button>
      <dialog ref={dialog} aria-labelledby={id}>
        <form class="stack" onSubmit={submit}>
          <h2 id={id}>{title}</h2>
          {children}
          <Failure of={problem} />
          <div class="row">
            <button class="button" type="button" onClick={() => dialog.current!.close()}>
              {keep}
            </button>
            <button class="button danger" aria-disabled={isBusy}>
              {label}
            </button>
          </div>
        </form>
      </dialog>
    </>
  );
}
