import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { day, money, time } from "../../common/format";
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
      {actions.map(({ at, by, ...action }) => (
        <p>
          <span class="soft">{`${day(at)}, ${time(at)}`}</span> <strong>{by}</strong>
          {text.colon} {describe(action)}
        </p>
      ))}
    </Section>
  );
}

function describe({ subject, status, packing, refund }: Omit<Api["StaffAction"], "at" | "by">) {
  const words = text.staffActions;
  if (subject === "STATUS") return text.orderStates[status];
  if (refund) return words.refunded({ amount: money(refund) });
  return packing ? words.packing[packing] : words[subject];
}
