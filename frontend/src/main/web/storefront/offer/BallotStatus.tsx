import type { ComponentChildren } from "preact";
import { messages } from "../../messages";
import { ballotTexts as text } from "../../messages/later";
import type { BallotView, Entry } from "../../common/api";
import { Countdown, useSecondsLeft } from "../../common/Countdown";
import { dayAndTime } from "../../common/format";
import { isLoggedIn } from "../../common/session";
import { bottlesOf, hasEnded } from "../../common/orderFacts";
import { OrderStatus } from "../order/OrderStatus";
import { InProgress } from "../order/InProgress";
import { useOrder, useTimeline } from "../order/useOrder";
import { Cancelled } from "../release/parts";
import { StatusPanel } from "../StatusPanel";
import type { OfferProps } from "./OfferProps";

type Props = Pick<OfferProps, "sale" | "RemindMe"> & {
  ballot: BallotView;
  entry: Entry | undefined;
  /** The buttons that change an entry, which are shown while that is possible. */
  children: ComponentChildren;
};

/** The stage of a ballot, and what it means for this customer. */
export function BallotStatus({ sale, ballot, entry, RemindMe, children }: Props) {
  const hasTime = useSecondsLeft(ballot.entriesUntil) > 0;
  const stage = ballot.stage === "ENTERING" && !hasTime ? "REVIEW" : ballot.stage;
  const isIn = !!entry && !entry.excluded;
  const until = dayAndTime(ballot.entriesUntil);
  if (sale.cancellationMessage) return <Cancelled words={sale.cancellationMessage} />;
  if (entry?.outcome === "ADMITTED") return <Won key={entry.orderId} orderId={entry.orderId} />;
  if (sale.status === "CLOSED" && stage !== "DRAWN")
    return <StatusPanel title={text.undrawn} settled />;
  switch (stage) {
    case "PLANNED":
      return (
        <StatusPanel title={text.opens({ at: dayAndTime(sale.startsAt) })}>
          <Until time={sale.startsAt} />
          <p>{text.noHurry}</p>
          <div class="row">
            <RemindMe sale={sale} wine={undefined} />
          </div>
        </StatusPanel>
      );
    case "ENTERING":
      return (
        <StatusPanel title={isIn ? text.entered : text.isOpen({ until })}>
          <Until time={ballot.entriesUntil} />
          <p>{isIn ? `${text.canChange({ until })} ${text.emailed}` : text.noHurry}</p>
          {entry && <div class="row">{children}</div>}
        </StatusPanel>
      );
    case "REVIEW":
    case "LISTED":
      return (
        <StatusPanel title={text.drawOn({ at: dayAndTime(ballot.drawAt) })}>
          <Until time={ballot.drawAt} />
          <p>
            {stage === "REVIEW" ? text.review : text.listed} {isIn && text.emailed}
          </p>
        </StatusPanel>
      );
    case "AWAITING_BEACON":
      return <InProgress {...text.awaitingBeacon} />;
    case "DRAWING":
      return <InProgress {...text.drawing} />;
    case "DRAWN":
      // The entry is still the one from before the draw, so the customer may have won.
      if (isIn && entry.outcome === "IN_LOTTERY") return <InProgress {...text.drawing} />;
      return (
        <StatusPanel
          title={
            isIn ? (entry.items?.some((it) => it.lost) ? text.winLost : text.lost) : text.drawn
          }
          settled
        >
          {isIn && sale.status !== "CLOSED" && (
            <p>{text.mayFollow({ until: dayAndTime(sale.endsAt) })}</p>
          )}
          {!isLoggedIn() && <a href={`/login?then=/sales/${sale.id}`}>{text.signIn}</a>}
        </StatusPanel>
      );
  }
}

const Until = ({ time }: { time: string }) => <Countdown seconds={useSecondsLeft(time)} />;

function Won({ orderId }: { orderId: string }) {
  const { data: order, reload } = useOrder(orderId, false);
  const entries = useTimeline(order && hasEnded(order) ? order : undefined);
  if (!order) return <InProgress {...messages.status.deciding} />;
  const title = text.winner({ count: bottlesOf(order) });
  return <OrderStatus order={order} entries={entries} reload={reload} title={title} />;
}
