import type { Entry, Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { duration, ordinalEnding, secondsOf } from "../../common/format";
import { messages } from "../../messages";
import { LeaveButton } from "../LeaveButton";
import { StatusPanel } from "../StatusPanel";

export function EntryQueue(props: {
  /** Is absent for a release of several wines. */
  pack?: number;
  sale: Sale;
  entry: Extract<Entry, { outcome: "QUEUED" }>;
  reload: () => Promise<unknown>;
}) {
  const { sale, entry } = props;
  const text = messages.release.entryQueue;
  return (
    <StatusPanel title={text.title}>
      <p class="number">
        {entry.position}
        <small>{ordinalEnding(entry.position)}</small>
      </p>
      <progress aria-label={text.title} />
      <p>
        <strong>{text.estimatedWait({ seconds: entry.retryAfter })}</strong>
      </p>
      {props.pack && (
        <p>{text.left({ left: sale.remaining, ahead: entry.position - 1, pack: props.pack })}</p>
      )}
      <p class="soft">{text.positionIsKept}</p>
      <div class="row">
        <LeaveButton
          action={entry.actions?.leave}
          path={apiPath("/api/sales/{id}/entries/me", { id: sale.id })}
          reload={props.reload}
        />
      </div>
    </StatusPanel>
  );
}

type WaitlistProps = {
  sale: Sale;
  entry: Extract<Entry, { outcome: "WAITLISTED" }>;
  reload: () => Promise<unknown>;
};

export function Waitlisted({ sale, entry, reload }: WaitlistProps) {
  const { position } = entry;
  const text = messages.release;
  // `hasFields` keeps the dialog for leaving open when the position in the title changes.
  return (
    <StatusPanel title={text.waitlisted({ position })} hasFields>
      <p class="number">
        {position}
        <small>{ordinalEnding(position)}</small>
      </p>
      <p class="soft">
        {text.waitlistedDetail}{" "}
        {sale.paymentWindow && text.timeToPay({ window: duration(secondsOf(sale.paymentWindow)) })}
      </p>
      <div class="row">
        <LeaveButton
          action={entry.actions?.leave}
          path={apiPath("/api/sales/{id}/entries/me", { id: sale.id })}
          reload={reload}
        />
      </div>
    </StatusPanel>
  );
}
