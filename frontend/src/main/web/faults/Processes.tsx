import { useState } from "preact/hooks";
import { Section } from "../console/Section";
import { text } from "../console/text";
import { Alert } from "./Alert";
import { request, usePolled } from "./panel";

const texts = text.faultPanel.processes;
const names: Record<string, string> = texts.names;
const states: Record<string, string> = texts.states;

type Target = { name: string; state: string; faults: (keyof typeof texts.faults)[] };

/** The mall's processes, each with the faults that an administrator can inject. */
export function Processes() {
  const { status, data, error } = usePolled<{ processes: Target[] }>("GET", "/state");
  return (
    <Section title={texts.title} span={6}>
      <p>{texts.hint}</p>
      {status === 401 ? (
        // The body of this response is the gateway's port.
        <a href={`http://${location.hostname}:${error}/console`}>{texts.logIn}</a>
      ) : (
        <Alert message={error} />
      )}
      <ul class="processes">
        {data?.processes.map((process) => (
          <Process key={process.name} {...process} />
        ))}
      </ul>
      <p>
        {texts.separate} <code>./mall up --separate</code>
      </p>
    </Section>
  );
}

function Process({ name, state, faults }: Target) {
  const [error, setError] = useState<string>();
  const label = names[name] ?? name;
  const inject = async (fault: string) =>
    setError((await request("POST", `/${fault}/${encodeURIComponent(name)}`)).error);
  return (
    <li class="row">
      <b>{label}</b>
      <span class={state === "ready" ? "" : "failing"} role="status">
        {states[state] ?? state}
      </span>
      {/* Without keys, "Kill" keeps the focus when it becomes "Start". */}
      {faults.map((fault) => (
        <button
          class="button"
          type="button"
          aria-label={`${texts.faults[fault]}: ${label}`}
          onClick={() => inject(fault)}
        >
          {texts.faults[fault]}
        </button>
      ))}
      <Alert message={error} />
    </li>
  );
}
