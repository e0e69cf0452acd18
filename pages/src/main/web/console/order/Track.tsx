import { now } from "../../common/clock";
import { milliseconds } from "../../common/format";
import type { Saga, SagaState } from "../api";
import { durationOf, Since } from "../Since";
import { text } from "../text";

/** The states through which an order goes if it succeeds and is paid. */
const WAY: SagaState[] = [
  "CHECK_COUPON",
  "CHECK_STOCK",
  "APPLY_COUPON",
  "ORDER_COMPLETED",
  "COMMIT_STOCK",
  "ORDER_PAID",
];
const ENDS: SagaState[] = ["ORDER_PAID", "ORDER_CANCELED"];

type Stage = { state: SagaState; from: string; to?: string; asked: string[] };

/** The steps of a saga on a time axis: how long each took, and when its command was sent. */
export function Track({ saga, hasCoupon }: { saga: Saga; hasCoupon: boolean }) {
  const stages = stagesOf(saga);
  const last = stages.at(-1)?.state ?? "ORDER_PENDING";
  const coming = WAY.slice(WAY.includes(last) ? WAY.indexOf(last) + 1 : WAY.length).filter(
    (state) => state !== "APPLY_COUPON" || hasCoupon,
  );
  return (
    <ol class="track" aria-label={text.steps}>
      {stages.map((stage) => (
        <StageItem key={stage.from + stage.state} stage={stage} dueAt={saga.dueAt} />
      ))}
      {coming.map((state) => (
        <li key={state}>
          <strong>{text.states[state]}</strong>
        </li>
      ))}
    </ol>
  );
}

function StageItem({ stage, dueAt }: { stage: Stage; dueAt: string | undefined }) {
  const { state, asked } = stage;
  const from = Date.parse(stage.from);
  if (stage.to || ENDS.includes(state)) {
    return (
      <li class="done">
        <strong>{text.states[state]}</strong>
        <span>{milliseconds(stage.from)}</span>
        <br />
        {stage.to && <span>{durationOf(Date.parse(stage.to) - from)}</span>}
      </li>
    );
  }
  const whole = Math.max(now(), Date.parse(dueAt ?? "") || 0) - from;
  return (
    <li aria-current="step" style={{ "--grow": 3, "--past": (now() - from) / whole }}>
      {asked.map((at) => (
        <i style={{ "--at": (Date.parse(at) - from) / whole }} />
      ))}
      <strong>{text.states[state]}</strong>
      <p class="number">
        <Since at={stage.from} />
      </p>
      <span>{asked.length > 1 && text.askedTimes({ count: asked.length })}</span>
    </li>
  );
}

function stagesOf({ log = [] }: Saga): Stage[] {
  const stages: Stage[] = [];
  for (const { at, state, kind } of log) {
    let stage = stages.at(-1);
    if (stage?.state !== state) {
      if (stage) stage.to = at;
      stages.push((stage = { state, from: at, asked: [] }));
    }
    if (kind === "COMMAND" || kind === "RESENT") stage.asked.push(at);
  }
  return stages;
}
