import { seconds } from "../common/format";
import { Fact } from "../console/Fact";
import { Section } from "../console/Section";
import { text } from "../console/text";
import { Alert } from "./Alert";
import { usePolled } from "./panel";

const texts = text.faultPanel;

type AuditCount = { broken: string[]; waiting: number; checkedAt: string | null };
type Results = { purchases: Record<string, number>; audit: AuditCount };

/** Keeps the simulated customers ordering, and shows their results and the audit. */
export function Experiment() {
  const { data, error } = usePolled<Results>("POST", "/experiment");
  return (
    <>
      <Section title={texts.customers} span={3}>
        <Alert message={error} />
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
