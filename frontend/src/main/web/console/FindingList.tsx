import { useId, useState } from "preact/hooks";
import type { Fields } from "../common/Field";
import { apiPath, atVersion } from "../common/apiPath";
import { ConfirmButton } from "../common/ConfirmButton";
import { Failure } from "../common/Failure";
import { deadline, money } from "../common/format";
import { localized } from "../common/language";
import { call, get } from "../common/session";
import { useAction } from "../common/useAction";
import type { Finding, OfferedRepairs } from "./api";
import { Reason } from "./Board";
import { Rows, useSearch, type Column } from "./Rows";
import { Since } from "./Since";
import { text } from "./text";

type Props = { finding: Finding; update: (it: Finding) => void };

/** Removes the id that the services append to an operator's name. */
const nameOf = (operator: string) => operator.replace(/ \([\da-f-]{36}\)$/, "");

const columns: Column<Finding>[] = [
  {
    title: text.finding,
    cell: ({ title, detail, acknowledgement, repair }) => (
      <>
        <strong lang="en">{detail}</strong>
        <p class="soft">{localized(title)}</p>
        {acknowledgement && (
          <p>
            {text.acknowledgedBy({
              by: nameOf(acknowledgement.by),
              at: deadline(acknowledgement.at),
              reason: acknowledgement.reason,
            })}
          </p>
        )}
        {repair && <p>{text.repairedBy({ by: nameOf(repair.by), at: deadline(repair.at) })}</p>}
      </>
    ),
  },
  { title: text.since, cell: ({ foundAt }) => <Since at={foundAt} />, isAmount: true },
  {
    title: text.action,
    cell: (finding, update, isOver) =>
      !isOver &&
      finding.status !== "RESOLVED" && (
        <div class="row">
          <Repair finding={finding} update={update} />
          {finding.status === "OPEN" && <Acknowledge finding={finding} update={update} />}
        </div>
      ),
    isAmount: true,
  },
];

/** The violations that the audit has found, each with its repairs. */
export function FindingList({ checkedAt }: { checkedAt: string | undefined }) {
  const search = { status: "OPEN" as const, ...useSearch(["status"]) };
  return (
    <Rows
      title={text.findings}
      path={atVersion(apiPath("/api/audit/findings", { ...search, size: 50 }), checkedAt)}
      idOf={({ id }) => id}
      columns={columns}
      none={text.noFindings}
      aside={
        <nav class="row" aria-label={text.findings}>
          {Object.entries(text.findingStates).map(([status, label]) =>
            status === search.status ? (
              <strong aria-current="true">{label}</strong>
            ) : (
              <a href={`?status=${status}`}>{label}</a>
            ),
          )}
        </nav>
      }
    />
  );
}

/** Requests a new preview each time that the dialog opens, and after each failure. */
function Repair({ finding, update }: Props) {
  const path = apiPath("/api/audit/findings/{id}/repairs", { id: finding.id });
  const [offered, setOffered] = useState<OfferedRepairs>();
  const [index, choose] = useState(0);
  const { isBusy, problem, run } = useAction();
  const group = useId();
  const chosen = offered?.repairs[index];

  const preview = () =>
    run(async () => {
      setOffered(undefined);
      choose(0);
      setOffered(await get(path));
    });
  const repair = async () => {
    const { service, name, version } = chosen!;
    try {
      update(await call("POST", path, { body: { service, name, version } }));
    } catch (error) {
      void preview();
      throw error;
    }
  };

  return (
    <ConfirmButton
      label={text.repair}
      title={text.repairTitle}
      cancelLabel={text.keep}
      action={repair}
      onToggle={(isOpen) => isOpen && void preview()}
      isBlocked={!chosen}
    >
      {isBusy && <p role="status">{text.repairsLoading}</p>}
      {offered?.repairs.length === 0 && <p>{text.noRepairs}</p>}
      {offered && chosen && (
        <>
          <fieldset class="row">
            <legend class="visually-hidden">{text.repair}</legend>
            {offered.repairs.map(({ title }, at) => (
              <label class="chip">
                <input
                  type="radio"
                  name={group}
                  checked={at === index}
                  onChange={() => choose(at)}
                />
                <span>{localized(title)}</span>
              </label>
            ))}
          </fieldset>
          <ol class="preview">
            {chosen.steps.map((step) => (
              <li>
                {localized(step.text)} {!!step.amount && <strong>{money(step.amount)}</strong>}
              </li>
            ))}
          </ol>
        </>
      )}
      {!!offered?.unavailable.length && (
        <p class="notice warning">
          {text.repairsMissing({ services: offered.unavailable.join(", ") })}
        </p>
      )}
      <Failure of={problem} />
    </ConfirmButton>
  );
}

function Acknowledge({ finding, update }: Props) {
  const acknowledge = async ({ reason }: Fields<"reason">) =>
    update(
      await call("POST", apiPath("/api/audit/findings/{id}/acknowledgement", { id: finding.id }), {
        body: { reason },
      }),
    );
  return (
    <ConfirmButton
      label={text.acknowledge}
      title={text.acknowledgeTitle}
      cancelLabel={text.keep}
      action={acknowledge}
    >
      <p>{text.acknowledgeDetail}</p>
      <Reason />
    </ConfirmButton>
  );
}
