import type { Fields } from "../common/Field";
import { apiPath } from "../common/apiPath";
import { ConfirmButton } from "../common/ConfirmButton";
import { day, duration, seconds } from "../common/format";
import { call } from "../common/session";
import { createStore } from "../common/store";
import { useLoaded } from "../common/useLoaded";
import { useEffect } from "preact/hooks";
import type { Database } from "./api";
import { Reason } from "./Board";
import { Runbook } from "./Runbook";
import paths from "./paths.json";
import { text } from "./text";

/** What stops while the database of a service is in doubt. */
const EFFECTS: Record<string, keyof typeof text.databases.effect> = {
  "order-service": "selling",
  "product-service": "selling",
  "order-orchestrator": "selling",
  "coupon-service": "coupons",
};

const PATH = "/api/databases";

/**
 * The last loaded state of the databases. The notices and the heading of the system page both read
 * it.
 */
const databaseStore = createStore<Database[]>([]);

const moment = (at: string) => `${day(at)} ${seconds(at)}`;

const lossesOf = (databases: Database[]) =>
  databases.flatMap(({ service, dataLoss }) => (dataLoss ? [{ service, ...dataLoss }] : []));

/**
 * Returns the largest clock difference for each server, because several services may report the
 * same server.
 */
function differingClocks(databases: Database[]) {
  const clocks = databases
    .flatMap(({ service, differingClocks }) => differingClocks.map((it) => ({ service, ...it })))
    .toSorted((a, b) => Math.abs(a.aheadMillis) - Math.abs(b.aheadMillis));
  return [...new Map(clocks.map((clock) => [clock.server, clock])).values()];
}

/** Returns a short description of each issue with the databases. */
export function useDatabaseIssues() {
  const databases = databaseStore.use();
  const losses = lossesOf(databases).length;
  return [
    ...(losses > 0 ? [text.databases.dataLoss({ count: losses })] : []),
    ...differingClocks(databases).map(({ server }) => text.databases.clockDiffers({ server })),
  ];
}

/** Tells administrators, on every page, that a database has lost data or a clock differs. */
export function DatabaseNotices() {
  const { data, reload } = useLoaded(PATH, () => 10_000);
  useEffect(() => void (data && databaseStore.set(data.databases)), [data]);
  const losses = lossesOf(data?.databases ?? []);
  const clocks = differingClocks(data?.databases ?? []);

  const resolve = async ({ reason }: Fields<"reason">) => {
    for (const { service, id } of losses) {
      await call(
        "POST",
        apiPath("/api/databases/{service}/data-losses/{id}/resolution", { service, id }),
        { body: { reason } },
      );
    }
    await reload();
  };
  return (
    <>
      {losses.length > 0 && (
        <section class="notice danger stack" aria-label={text.databases.dataLossTitle}>
          <strong role="alert">{text.databases.dataLossTitle}</strong>
          <ul>
            {losses.map(({ service, lostAfter, noticedAt }) => (
              <li>
                {text.databases.lost({
                  service,
                  after: moment(lostAfter),
                  before: moment(noticedAt),
                })}{" "}
                {text.databases.effect[EFFECTS[service] ?? "none"]}
              </li>
            ))}
          </ul>
          {losses.some(({ service }) => service in EFFECTS) && <p>{text.databases.shipping}</p>}
          <Runbook section="database-data-loss" />
          <div class="row">
            <a href={paths.audit}>{text.databases.toAudit}</a>
            <ConfirmButton
              label={text.databases.resolve}
              title={text.databases.resolveTitle}
              cancelLabel={text.databases.notYet}
              action={resolve}
            >
              <p>
                {text.databases.resolveDetail({
                  services: losses.map((it) => it.service).join(", "),
                })}
              </p>
              <Reason />
            </ConfirmButton>
          </div>
        </section>
      )}
      {clocks.length > 0 && (
        <section class="notice warning stack" aria-label={text.databases.clocksTitle}>
          <p role="status">
            {clocks
              .map(({ server, service, aheadMillis }) =>
                text.databases.clock({
                  server,
                  service,
                  by: duration(Math.round(Math.abs(aheadMillis) / 1000)),
                  isAhead: aheadMillis > 0,
                }),
              )
              .join(" ")}{" "}
            {text.databases.clocksEffect}
          </p>
          <Runbook section="clock-skew" />
        </section>
      )}
    </>
  );
}
