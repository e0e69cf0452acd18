import { apiPath } from "../../common/apiPath";
import { useLoaded } from "../../common/useLoaded";
import type { Saga } from "../api";
import paths from "../paths.json";
import { Section } from "../Section";
import { text } from "../text";
import { SagaSequence } from "./SagaSequence";

const POLL_MILLIS = 15_000;

/** An order's sequence diagram, with links to its trace and its dead letters. */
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
    <SagaSequence saga={saga} />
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
