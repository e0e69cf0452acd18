import type { ComponentChildren } from "preact";
import { text } from "../text";

/** What the test of a step has found. */
export type Verdict = {
  state: "done" | "toDo" | "checking";
  finding: string;
  /** Something that does not keep the shop from opening, but that the merchant should know. */
  warning?: string | false | undefined;
  /** An error as a provider or its client library words it. */
  error?: string | undefined;
};

export const done = (finding: string, warning?: Verdict["warning"]): Verdict => ({
  state: "done",
  finding,
  warning,
});

export const toDo = (finding: string, warning?: Verdict["warning"]): Verdict => ({
  state: "toDo",
  finding,
  warning,
});

export const failed = (finding: string, error: string | undefined): Verdict => ({
  ...toDo(finding),
  error,
});

/** The verdict while a response is outstanding. `useLoaded` retries until the service responds. */
export const checking = ({ isUnavailable }: { isUnavailable: boolean }): Verdict => ({
  state: "checking",
  finding: isUnavailable ? text.unavailable : "",
});

const BADGES = { done: "badge success", toDo: "badge warning", checking: "badge" };

type Props = { title: string; verdict: Verdict; children?: ComponentChildren };

/** One step of the checklist. Its children are the links and buttons that fix or test it. */
export const Step = ({ title, verdict: { state, finding, warning, error }, children }: Props) => (
  <li>
    <div class="row">
      <h2>{title}</h2>
      <span class={BADGES[state]}>{text.opening.states[state]}</span>
    </div>
    <p role="status">{finding}</p>
    {warning && <p class="notice warning">{warning}</p>}
    {error && (
      <details>
        <summary>{text.opening.errorDetails}</summary>
        <code lang="en">{error}</code>
      </details>
    )}
    <div class="row">{children}</div>
  </li>
);
