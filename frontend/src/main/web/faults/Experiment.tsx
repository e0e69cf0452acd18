import { seconds } from "../common/format";
import { Fact } from "../console/Fact";
import { Section } from "../console/Section";
import { text } from "../console/text";
import { Alert } from "./Alert";
import { request, usePolled } from "./panel";

const texts = text.faultPanel;

type AuditCount = { broken: string[]; waiting: number; checkedAt: string | null };
type Results = { ordering: boolean; purchases: Record<string, number>; audit: AuditCount };

/** Starts and stops the simulated customers, and shows their results and the audit. */
export function Experiment() {
  const { data, error } = usePolled<Results>("POST", "/experiment");
  return (
    <>
      <Section title={texts.customers} span={3}>
        <Alert message={error} />
        <p>
          <button
            class="button"
            type="button"
            onClick={() =>
              void request("POST", data?.ordering ? "/customers/stop" : "/customers/start")
            }
          >
            {data?.ordering ? texts.stopCustomers : texts.startCustomers}
          </button>
        </p>
        <dl class="facts" id="purchases">
          {Object.entries(texts.purchases).map(([result, label]) => (
            <Fact name={label}>{data ? (data.purchases[result] ?? 0) : "–"}</Fact>
          ))}
        </dl>
      </Section>
      <Section title={texts.audit.title} span={3}>
        {data && <Audit {...data.audit} />}
      </Section>
    </>
  );
}

function Audit({ broken, waiting, checkedAt }: AuditCount) {
  if (!checkedAt) return <p>{texts.audit.notRun}</p>;
  return (
    <>
      <p id="broken" class={broken.length > 0 ? "failing" : ""}>
        {broken.length}
      </p>
      <ul class="failing" lang="en">
        {broken.map((name) => (
          <li>{name}</li>
        ))}
      </ul>
      <p>{texts.audit.checked({ time: seconds(checkedAt) })}</p>
      {waiting > 0 && <p>{texts.audit.pending({ count: waiting })}</p>}
    </>
  );
}
