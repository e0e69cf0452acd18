import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Failure } from "./Failure";
import { fieldsOf, type Fields } from "./Field";
import { useAction } from "./useAction";

export type ChangeProps<Name extends string> = {
  title: string;
  button: string;
  /**
   * A confirmation to show after the change. Set it if the change is not otherwise visible on the
   * page.
   */
  successMessage?: string;
  isDangerous?: boolean;
  /**
   * Empties the form after a change. Use it where sending the same values again would apply the
   * change twice.
   */
  isCumulative?: boolean;
  action: (fields: Fields<Name>) => Promise<unknown>;
  children: ComponentChildren;
};

/** The line that folds a form out. `state` says what holds now, such as the present address. */
export const Summary = ({ title, state }: { title: string; state?: string | undefined }) => (
  <summary>
    <span>{title}</span> {state && <span class="soft">{state}</span>}
  </summary>
);

/** A form for one change, which a customer can fold out. The console uses `Action` instead. */
export function Change<Name extends string = string>({
  title,
  state,
  button,
  successMessage,
  isDangerous,
  isOpen = false,
  isCumulative,
  action,
  children,
}: ChangeProps<Name> & { state?: string | undefined; isOpen?: boolean }) {
  const { isBusy, problem, run } = useAction();
  const [isDone, setDone] = useState(false);
  const submit = (event: SubmitEvent) => {
    const form = event.currentTarget as HTMLFormElement;
    const fields = fieldsOf<Name>(event);
    setDone(false);
    void run(async () => {
      await action(fields);
      if (isCumulative) form.reset();
      setDone(true);
    });
  };
  return (
    <details open={isOpen}>
      <Summary title={title} state={state} />
      <form class="stack" onSubmit={submit}>
        {children}
        <Failure of={problem} />
        <p role="status">{isDone && successMessage}</p>
        <button class={`button ${isDangerous ? "danger" : ""}`} aria-disabled={isBusy}>
          {button}
        </button>
      </form>
    </details>
  );
}
