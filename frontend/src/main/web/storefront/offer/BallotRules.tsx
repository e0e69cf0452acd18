import { ballotTexts } from "../../messages/later";
import type { BallotView, Sale } from "../../common/api";
import { dayAndTime, duration, number, secondsOf } from "../../common/format";
import { announcedHash } from "../../common/lottery";
import { itemsOf } from "../../common/sales";

const text = ballotTexts.rules;

/** The times and rules of a ballot, and what its draw depends on. */
export function BallotRules({ sale, ballot }: { sale: Sale; ballot: BallotView }) {
  const hash = announcedHash(sale);
  const facts = [
    [text.startsAt, dayAndTime(sale.startsAt)],
    [text.entriesUntil, dayAndTime(ballot.entriesUntil)],
    [text.listClosesAt, dayAndTime(ballot.listClosesAt)],
    [text.drawAt, dayAndTime(ballot.drawAt)],
    [text.endsAt, dayAndTime(sale.endsAt)],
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
        {text.oneEntry} {itemsOf(sale).length > 1 && text.eachWine}{" "}
        {ballot.winsMax && text.winsMax({ count: ballot.winsMax })}
      </p>
      <p>
        {text.paying}{" "}
        {sale.paymentWindow && text.timeToPay({ window: duration(secondsOf(sale.paymentWindow)) })}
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
