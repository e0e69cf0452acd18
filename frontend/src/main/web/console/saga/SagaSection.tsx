import { apiPath } from "../../common/apiPath";
import { useLoaded } from "../../common/useLoaded";
import type { Saga } from "../api";
import { Section } from "../Section";
import { text } from "../text";
import { SagaSequence } from "./SagaSequence";
import { isRejection } from "./stages";
import paths from "../paths.json";

const POLL_MILLIS = 15_000;

const hasFailed = ({ stuckReason, paused, log = [] }: Saga) =>
  !!stuckReason || paused || log.some(isRejection);

/** An order's sequence diagram, which is folded unless a step has failed, its trace and its dead letters. */
export const SagaSection = ({ saga }: { saga: Saga }) => (
  <Section
    title={text.saga.title}
    aside={
      <div class="row">
        <DeadLetterLink id={saga.orderId} />
        <TraceLink id={saga.orderId} />
        <a href={paths.sagas}>{text.saga.all}</a>
      </div>
    }
  >
    <details open={hasFailed(saga)}>
      <summary>{text.saga.steps({ state: text.states[saga.state] })}</summary>
      <SagaSequence saga={saga} />
    </details>
  </Section>
);

function DeadLetterLink({ id }: { id: string }) {
  const path = apiPath("/api/dead-letters", { status: "WAITING", q: id, size: 1 });
  const count = useLoaded(path, () => POLL_MILLIS).data?.page.totalElements ?? 0;
  return (
    count > 0 && (
      <a class="badge danger" href={`${paths.deadLetters}?q=${id}`}>
        {text.letters({ count })}
      </a>
    )
  );
}

function TraceLink({ id }: { id: string }) {
  const { traceId, url } = useLoaded(apiPath("/api/orders/{id}/trace", { id })).data ?? {};
  return traceId ? (
    <a {...(url ? { href: url } : {})} target="_blank" rel="noreferrer">
      {text.saga.trace} <code>{traceId}</code>
    </a>
  ) : null;
}
