import { ballotTexts } from "../../messages/later";
import type { BallotView, SaleEvent } from "../../common/api";
import { dayAndTime, duration, number, secondsOf } from "../../common/format";
import { announcedHash } from "../../common/lottery";
import { itemsOf } from "../../common/sales";

const text = ballotTexts.rules;

/** The times and rules of a ballot, and what its draw depends on. */
export function BallotRules({ event, ballot }: { event: SaleEvent; ballot: BallotView }) {
  const hash = announcedHash(event);
  const facts = [
    [text.startsAt, dayAndTime(event.startsAt)],
    [text.entriesUntil, dayAndTime(ballot.entriesUntil)],
    [text.listClosesAt, dayAndTime(ballot.listClosesAt)],
    [text.drawAt, dayAndTime(ballot.drawAt)],
    [text.endsAt, dayAndTime(event.endsAt)],
    [text.entries, number(ballot.entries)],
  ];
  return (
    <section class="stack" aria-labelledby="rules">
      <h2 id="rules">{text.title}</h2>
      <dl class="facts">
        {facts.map(([name, value]) => (
          <div>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <p>
        {text.oneEntry} {itemsOf(event).length > 1 && text.eachWine}{" "}
        {ballot.winsMax && text.winsMax({ count: ballot.winsMax })}
      </p>
      <p>
        {text.paying}{" "}
        {event.paymentWindow &&
          text.timeToPay({ window: duration(secondsOf(event.paymentWindow)) })}
      </p>
      <p>{text.promised}</p>
      <p>{ballot.beacon ? text.beacon({ round: String(ballot.beacon.round) }) : text.noBeacon}</p>
      {hash && (
        <p class="soft hash">
          {text.hash} <code>{hash}</code>
        </p>
      )}
    </section>
  );
}
