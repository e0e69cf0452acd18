import type { PageOf } from "../common/api";
import { apiPath } from "../common/apiPath";
import { number, seconds, time } from "../common/format";
import { Page } from "../common/Page";
import { localized } from "../common/language";
import { useLoaded } from "../common/useLoaded";
import { alertIssues, Alerts, Backups } from "./Alerts";
import type { Outcome, Summary } from "./api";
import { Chart } from "./Chart";
import { useDatabaseIssues } from "./Databases";
import { letterColumns } from "./DeadLettersPage";
import { Stuck } from "./saga/SagasPage";
import { usePaymentIssues } from "./order/PaymentsPage";
import { Rows } from "./Rows";
import { Runbook } from "./Runbook";
import { Section } from "./Section";
import { text } from "./text";

const OUTCOMES: [Outcome, 1 | 3 | 4 | 5][] = [
  ["paid", 1],
  ["notPaidInTime", 3],
  ["outOfStock", 4],
  ["cancelled", 5],
];

const LETTERS = apiPath("/api/dead-letters", { status: "WAITING", size: 5 });

const PaymentsLink = ({ issues }: { issues: string[] }) =>
  issues.length > 0 && (
    <a class="badge danger" href="/console/payments">
      {issues.join(", ")}
    </a>
  );

/** Describes what is wrong with the services. Only administrators may make these requests. */
export function useSystem() {
  const every = (pollInterval: number) => () => pollInterval;
  const sagas = useLoaded("/api/sagas/summary", every(5_000));
  const letters = useLoaded(LETTERS, every(10_000));
  const failed = useLoaded(
    apiPath("/api/notifications", { status: "FAILED", size: 1 }),
    every(10_000),
  );
  const inDoubt = useLoaded(
    apiPath("/api/notifications", { status: "IN_DOUBT", size: 1 }),
    every(10_000),
  );
  const audit = useLoaded("/api/audit/latest", every(15_000));
  const alerts = useLoaded("/api/alerts", every(15_000));

  const open = sagas.data?.open ?? [];
  const stuck = open.reduce((sum, group) => sum + group.stuck, 0);
  const emails = [failed, inDoubt].reduce((sum, { data }) => sum + total(data), 0);
  const broken = audit.data?.checks.filter(({ holds }) => !holds).length ?? 0;
  const silent = new Set(letters.data?.unavailable);
  if (failed.isUnavailable) silent.add("notification-service");
  if (sagas.isUnavailable) silent.add("order-orchestrator");
  const isLoaded = [sagas, letters, failed, inDoubt, audit, alerts].every(
    (it) => it.data || it.isUnavailable,
  );
  const issues = [
    ...alertIssues(alerts.data),
    ...useDatabaseIssues(),
    ...[...silent].map((service) => text.silent({ service })),
    broken > 0 && text.broken({ rules: broken }),
    stuck > 0 && text.stuck({ orders: stuck }),
    total(letters.data) > 0 && text.letters({ count: total(letters.data) }),
    emails > 0 && text.emailsFailed({ count: emails }),
  ].filter((fault) => fault !== false);
  return { sagas, letters, audit, alerts, open, broken, silent, isLoaded, issues };
}

/** Returns a sentence that names the issues, or states that there are none. */
export const verdictOn = (issues: string[]) =>
  text.verdict({ issues: issues.join(", "), count: issues.length });

/** The overview for engineers. The heading says whether everything is all right. */
export function SystemPage() {
  const { sagas, letters, audit, alerts, open, broken, silent, isLoaded, issues } = useSystem();
  const payments = usePaymentIssues();
  const isKnown = isLoaded && !payments.sources.some((it) => it.isLoading);
  const verdict = isKnown ? verdictOn([...issues, ...payments.issues]) : text.checking;

  return (
    <Page title={verdict}>
      <div class="board">
        <header>
          <h1>{verdict}</h1>
          <p class="soft">{text.updatesItself}</p>
          <PaymentsLink issues={payments.issues} />
          {silent.size > 0 && <Runbook section="service-down" />}
        </header>
        <Alerts status={alerts.data} />
        <Backups />
        <Section title={text.perMinute} span={8}>
          {sagas.data && (
            <Chart
              at={sagas.data.minutes.map(({ at }) => at)}
              series={OUTCOMES.map(([outcome, colour]) => ({
                label: text.outcomes[outcome],
                values: sagas.data!.minutes.map((minute) => minute[outcome]),
                colour,
              }))}
              time={time}
            />
          )}
        </Section>
        <Section
          title={text.inProgress}
          span={4}
          aside={
            sagas.data && <span>{number(open.reduce((sum, group) => sum + group.sagas, 0))}</span>
          }
        >
          <InProgress open={open} />
        </Section>
        <Stuck span={8} />
        <Section
          title={text.alwaysHolds}
          span={4}
          aside={
            audit.data && (
              <a class={broken ? "badge danger" : "badge success"} href="/console/audit">
                {text.holding({
                  holding: audit.data.checks.length - broken,
                  all: audit.data.checks.length,
                })}
              </a>
            )
          }
        >
          <ul class="checklist">
            {audit.data?.checks
              .toSorted((a, b) => Number(a.holds) - Number(b.holds))
              .slice(0, 3)
              .map(({ title, holds }) => (
                <li class={holds ? "done" : ""}>{localized(title)}</li>
              ))}
          </ul>
          {audit.data?.ranAt && (
            <p class="soft">{text.checkedAt({ at: seconds(audit.data.ranAt) })}</p>
          )}
        </Section>
        <Rows
          title={text.areas.deadLetters}
          path={LETTERS}
          loaded={letters}
          idOf={({ id }) => id}
          columns={letterColumns}
          none={text.noLetters}
          aside={<a href="/console/dead-letters">{text.all}</a>}
        />
      </div>
    </Page>
  );
}

const total = (page: PageOf<unknown> | undefined) => page?.page.totalElements ?? 0;

function InProgress({ open }: { open: Summary["open"] }) {
  const most = Math.max(1, ...open.map(({ sagas }) => sagas));
  return (
    <table class="table bars">
      <tbody>
        {open.map(({ state, sagas, stuck }) => (
          <tr class={stuck > 0 ? "warning" : ""}>
            <th scope="row">
              <a href={`/console/sagas?state=${state}`}>{text.states[state]}</a>
            </th>
            <td>
              <i style={{ "--value": sagas / most }} />
            </td>
            <td class="amount">{number(sagas)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
