import type { ComponentChildren } from "preact";
import { milliseconds, seconds } from "../../common/format";
import type { Saga } from "../api";
import { durationOf, Since } from "../Since";
import { text } from "../text";
import { dataOf, rejectionIn } from "./messageData";
import {
  isRejection,
  between,
  isCompensating,
  isEnded,
  isSent,
  stagesOf,
  type Row,
  type Stage,
} from "./stages";
import { StateName, UndoIcon } from "./StateName";
import "./saga.css";

const ORCHESTRATOR = "order-orchestrator";
const LANES = ["order-service", ORCHESTRATOR, "product-service", "coupon-service"];

/** A backorder is retried for days, so a long stage shows only this many rows at each end. */
const END_ROWS = 4;

/** A saga's log as a sequence diagram. To a screen reader, it is a list of states and messages. */
export const SagaSequence = ({ saga }: { saga: Saga }) => (
  <div class="saga-sequence">
    <div class="lanes" aria-hidden="true">
      {LANES.map((service) => (
        <strong>{service}</strong>
      ))}
    </div>
    <ol aria-label={text.steps}>
      {stagesOf(saga.log ?? []).map((stage) => (
        <StageItem stage={stage} saga={saga} />
      ))}
    </ol>
  </div>
);

function StageItem({ stage: { state, from, to, rows }, saga }: { stage: Stage; saga: Saga }) {
  const isCurrent = !to && !isEnded(state);
  return (
    <li class={isCompensating(state) ? "compensation" : ""} aria-current={isCurrent && "step"}>
      <p class="stage">
        <StateName state={state} />{" "}
        <span class="soft">
          {text.states[state]}
          {to && state !== "ORDER_PENDING" && ` · ${durationOf(between(from, to))}`}
        </span>{" "}
        {isCurrent && (
          <span class="badge">
            <Since at={from} />
          </span>
        )}
      </p>
      <div class="lifelines">
        {rows.length > 3 * END_ROWS ? (
          <Folded rows={rows} saga={saga} />
        ) : (
          <Entries rows={rows} saga={saga} />
        )}
        {isCurrent && saga.pendingCommand && saga.dueAt && (
          <Note>{text.nextAt({ at: seconds(saga.dueAt) })}</Note>
        )}
      </div>
    </li>
  );
}

type RowsProps = { rows: Row[]; saga: Saga };

const Folded = ({ rows, saga }: RowsProps) => (
  <>
    <Entries rows={rows.slice(0, END_ROWS)} saga={saga} />
    <details>
      <summary class="note">{text.saga.moreEntries({ count: rows.length - 2 * END_ROWS })}</summary>
      <Entries rows={rows.slice(END_ROWS, -END_ROWS)} saga={saga} />
    </details>
    <Entries rows={rows.slice(-END_ROWS)} saga={saga} />
  </>
);

const Entries = ({ rows, saga }: RowsProps) => (
  <ol>
    {rows.map((row) => (
      <li>
        {row.isTimeout && <Note>{text.saga.timeout({ duration: durationOf(row.waited!) })}</Note>}
        {row.service ? (
          <details>
            <Message row={row} service={row.service} />
            <pre class="message-data" lang="en">
              {dataOf(row, saga)}
            </pre>
          </details>
        ) : (
          <Note>{noteOf(row)}</Note>
        )}
        <time dateTime={row.at}>{milliseconds(row.at)}</time>
      </li>
    ))}
  </ol>
);

const Note = ({ children }: { children: ComponentChildren }) => <p class="note">{children}</p>;

const noteOf = ({ kind, actor, note, messageType, step }: Row) =>
  [text.logKinds[kind], actor, note ?? messageType ?? step].filter(Boolean).join(" · ");

function Message({ row, service }: { row: Row; service: string }) {
  const [from, to] = isSent(row) ? [ORCHESTRATOR, service] : [service, ORCHESTRATOR];
  const [start, end] = [LANES.indexOf(from), LANES.indexOf(to)];
  const isFailure = isRejection(row) || row.messageType === "PaymentTimedOut";
  const { problem, shortages = [] } = rejectionIn(row);
  const isUndo = isSent(row) && row.direction === "COMPENSATE";
  const looks = [
    end < start && "back",
    row.kind.endsWith("REPLY") && "reply",
    isFailure && "failed",
  ];
  return (
    <summary
      class={["message", ...looks].filter(Boolean).join(" ")}
      style={{ "--first": Math.min(start, end), "--lanes": Math.abs(end - start) + 1 }}
    >
      <span class="visually-hidden">{text.saga.fromTo({ from, to })} </span>
      <code lang="en">
        {isUndo && <UndoIcon />}
        {isFailure && <span aria-hidden="true">× </span>}
        {row.messageType}
      </code>{" "}
      <i />
      <small>
        {[
          isUndo ? text.saga.compensation : text.logKinds[row.kind],
          row.kind === "RESENT" && text.time({ count: row.attempt ?? 0 }),
          !isSent(row) && row.waited !== undefined && durationOf(row.waited),
          row.reason && row.direction !== "COMPENSATE" && text.reasons[row.reason],
          problem && (text.saga.problems as Record<string, string>)[problem],
          ...shortages.map((it) =>
            text.saga.shortage({ requested: it.requested, available: it.available }),
          ),
        ]
          .filter(Boolean)
          .join(" · ")}
      </small>
    </summary>
  );
}
