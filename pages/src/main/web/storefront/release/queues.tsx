import { messages } from "../../messages";
import type { Entry, SaleEvent } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { duration, ordinalEnding, secondsOf } from "../../common/format";
import { LeaveQueue } from "../LeaveQueue";
import { StatusPanel } from "../StatusPanel";
import { Unpaid } from "./parts";

export function WaitingRoom(props: {
  /** Is absent for a release of several wines. */
  pack?: number;
  event: SaleEvent;
  entry: Extract<Entry, { outcome: "QUEUED" }>;
  reload: () => Promise<unknown>;
}) {
  const { event, entry } = props;
  const text = messages.release.waitingRoom;
  return (
    <StatusPanel title={text.title}>
      <p class="number">
        {entry.position}
        <small>{ordinalEnding(entry.position)}</small>
      </p>
      <progress aria-label={text.title} />
      <p>
        <strong>{text.turn({ seconds: entry.retryAfter })}</strong>
      </p>
      {props.pack && (
        <p>{text.left({ left: event.remaining, ahead: entry.position - 1, pack: props.pack })}</p>
      )}
      <p class="soft">{text.placeIsKept}</p>
      <div class="row">
        <LeaveQueue
          place={apiPath("/api/events/{id}/entries/me", { id: event.id })}
          reload={props.reload}
        />
      </div>
    </StatusPanel>
  );
}

type WaitlistProps = {
  pack: number;
  event: SaleEvent;
  position: number;
  reload: () => Promise<unknown>;
};

export function Waiting({ event, position, reload, pack }: WaitlistProps) {
  const text = messages.release;
  return (
    <StatusPanel title={text.inLine({ count: event.quantity, pack })}>
      <p class="number">
        {position}
        <small>{ordinalEnding(position)}</small>
      </p>
      <Unpaid event={event} />
      <p class="soft">
        {text.inLineDetail}{" "}
        {event.paymentWindow &&
          text.timeToPay({ window: duration(secondsOf(event.paymentWindow)) })}
      </p>
      <div class="row">
        <LeaveQueue
          place={apiPath("/api/events/{id}/entries/me", { id: event.id })}
          reload={reload}
        />
      </div>
    </StatusPanel>
  );
}
