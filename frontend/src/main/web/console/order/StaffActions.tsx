import { apiPath } from "../../common/apiPath";
import { day, time } from "../../common/format";
import { useLoaded } from "../../common/useLoaded";
import { Section } from "../Section";
import { text } from "../text";

const POLL_MILLIS = 5_000;

/** Lists the members of staff and the integrations that have changed an order. */
export function StaffActions({ id }: { id: string }) {
  const actions = useLoaded(apiPath("/api/orders/{id}/actions", { id }), () => POLL_MILLIS).data;
  if (!actions?.length) return null;
  return (
    <Section title={text.staffActions.title}>
      {actions.map(({ at, by, subject, status }) => (
        <p>
          <span class="soft">{`${day(at)}, ${time(at)}`}</span> <strong>{by}</strong>
          {text.colon}{" "}
          {subject === "STATUS" ? text.orderStates[status] : text.staffActions[subject]}
        </p>
      ))}
    </Section>
  );
}
