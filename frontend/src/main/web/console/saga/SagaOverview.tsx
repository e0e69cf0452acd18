import { number } from "../../common/format";
import type { SagaState, Summary } from "../api";
import { text } from "../text";
import "./saga.css";
import { isCompensating, isEnded } from "./stages";
import { StateName } from "./StateName";

/** Each state's cell in the diagram, and its main transitions, which lead to adjacent cells. */
const MACHINE: Record<SagaState, { x: number; y: number; next: SagaState[] }> = {
  ORDER_PENDING: { x: 1, y: 2, next: ["CHECK_STOCK", "CHECK_COUPON"] },
  CHECK_COUPON: { x: 1, y: 1, next: ["CHECK_STOCK"] },
  CHECK_STOCK: { x: 2, y: 2, next: ["APPLY_COUPON", "AWAIT_STOCK", "ORDER_CANCELED"] },
  AWAIT_STOCK: { x: 2, y: 1, next: ["APPLY_COUPON"] },
  APPLY_COUPON: { x: 3, y: 2, next: ["ORDER_COMPLETED", "ROLLBACK_STOCK"] },
  ORDER_COMPLETED: { x: 4, y: 2, next: ["COMMIT_STOCK", "ROLLBACK_COUPON"] },
  COMMIT_STOCK: { x: 5, y: 2, next: ["ORDER_PAID", "ROLLBACK_COMMIT"] },
  ORDER_PAID: { x: 6, y: 2, next: ["ROLLBACK_COMMIT"] },
  ROLLBACK_COMMIT: { x: 5, y: 3, next: ["ROLLBACK_COUPON"] },
  ROLLBACK_COUPON: { x: 4, y: 3, next: ["ROLLBACK_STOCK"] },
  ROLLBACK_STOCK: { x: 3, y: 3, next: ["ORDER_CANCELED"] },
  ORDER_CANCELED: { x: 2, y: 3, next: [] },
};

type Props = {
  summary: Summary | undefined;
  /** The number of orders that are PENDING in order-service. */
  pending: number | undefined;
  hrefOf?: (state: SagaState) => string;
};

/** The saga's state machine, with the number of orders in each state. */
export const SagaOverview = (props: Props) => (
  <div class="saga-overview">
    <ol aria-label={text.saga.machine}>
      {(Object.keys(MACHINE) as SagaState[]).map((state) => (
        <StateItem state={state} {...props} />
      ))}
    </ol>
    <p class="soft">{text.saga.legend}</p>
  </div>
);

function StateItem({ state, ...props }: Props & { state: SagaState }) {
  const { x, y, next } = MACHINE[state];
  const count = countOf(state, props);
  const stuck = props.summary?.open.find((it) => it.state === state)?.stuck ?? 0;
  const look = isEnded(state) ? "final" : count ? "occupied" : "";
  return (
    <li data-state={state} style={{ "--x": x, "--y": y }}>
      <a
        class={`${look} ${isCompensating(state) ? "compensation" : ""}`}
        {...(props.hrefOf ? { href: props.hrefOf(state) } : {})}
      >
        <StateName state={state} />{" "}
        <strong class="count">{count === undefined ? "–" : number(count)}</strong>{" "}
        <small>{isEnded(state) ? text.saga.lastHour : text.states[state]}</small>{" "}
        {stuck > 0 && <span class="badge warning">{text.saga.stuck({ count: stuck })}</span>}
      </a>
      {next.map((to) => (
        <i
          role="img"
          aria-label={text.saga.leadsTo({ state: to })}
          class={isCompensating(to) || to === "ORDER_CANCELED" ? "undoing" : ""}
          style={{ "--dx": MACHINE[to].x - x, "--dy": MACHINE[to].y - y }}
        />
      ))}
    </li>
  );
}

function countOf(state: SagaState, { summary, pending }: Props) {
  switch (state) {
    // These orders have no saga yet: their first event is in the outbox or in Kafka.
    case "ORDER_PENDING":
      return pending && Math.max(0, pending - (summary?.undecided ?? 0));
    case "ORDER_PAID":
      return summary?.minutes.reduce((sum, it) => sum + it.paid, 0);
    case "ORDER_CANCELED":
      return summary?.minutes.reduce(
        (sum, it) => sum + it.notPaidInTime + it.outOfStock + it.cancelled,
        0,
      );
    default:
      return summary && (summary.open.find((it) => it.state === state)?.sagas ?? 0);
  }
}
