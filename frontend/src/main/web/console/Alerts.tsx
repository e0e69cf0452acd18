import type { Api } from "../common/api";
import { dayAndTime, number, seconds } from "../common/format";
import { localized } from "../common/language";
import { useLoaded } from "../common/useLoaded";
import { Section } from "./Section";
import { text } from "./text";

type Status = Api["AlertStatus"];

/** Returns a short description of each issue that the shop's own alerting reports. */
export const alertIssues = (status: Status | undefined) =>
  status
    ? [
        status.alerts.length > 0 && text.alerts.firing({ count: status.alerts.length }),
        status.emailFailing && text.alerts.emailFailing,
        status.stalled && text.alerts.stalled,
      ].filter((issue) => issue !== false)
    : [];

/** The firing alerts. The section is absent where Prometheus evaluates the rules. */
export function Alerts({ status }: { status: Status | undefined }) {
  if (!status?.evaluatedAt) return null;
  return (
    <Section title={text.alerts.title}>
      {status.alerts.map(({ name, summary, critical, services, since }) => (
        <div key={name} class={critical ? "notice danger stack" : "notice warning stack"}>
          <strong>{localized(summary)}</strong>
          <p>
            {text.alerts.detail({ name, services: services.join(", "), since: dayAndTime(since) })}
          </p>
        </div>
      ))}
      {status.alerts.length === 0 && <p>{text.alerts.none}</p>}
      <p class="soft">{text.checkedAt({ at: seconds(status.evaluatedAt) })}</p>
    </Section>
  );
}

/** The last backup, which is good only with an off-site copy. The section is absent if no backup container reports to the shop. */
export function Backups() {
  const { data } = useLoaded("/api/databases/backup", () => 30_000);
  if (!data?.offSite) return null;
  const hasCopy = data.offSite === "PRESENT";
  const when = (at: string | undefined) => (at ? dayAndTime(at) : text.backups.none);
  return (
    <Section
      title={text.backups.title}
      aside={
        data.stale ? (
          <span class="badge danger">{text.backups.stale}</span>
        ) : (
          !hasCopy && <span class="badge warning">{text.backups.noCopy}</span>
        )
      }
    >
      {!hasCopy && <p class="notice warning">{text.backups.offSite[data.offSite]}</p>}
      <dl class="facts">
        <div>
          <dt>{hasCopy ? text.backups.last : text.backups.lastOnServer}</dt>
          <dd>{when(data.lastBackupAt)}</dd>
        </div>
        <div>
          <dt>{text.backups.archivedUntil}</dt>
          <dd>{when(data.archivedUntil)}</dd>
        </div>
        {data.diskUsedPercent !== undefined && (
          <div>
            <dt>{text.backups.disk}</dt>
            <dd>{text.backups.used({ percent: number(data.diskUsedPercent) })}</dd>
          </div>
        )}
      </dl>
    </Section>
  );
}
