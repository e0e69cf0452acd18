import { useEffect, useState } from "preact/hooks";
import { messages } from "../../messages";
import { offerTexts as text } from "../../messages/later";
import type { SaleEvent } from "../../common/api";
import { Countdown, useSecondsLeft } from "../../common/Countdown";
import { longDay, time } from "../../common/format";
import { isDrawn, lotterySeconds } from "../../common/lottery";
import { logInFirst } from "../../common/member";
import { openingOf } from "../../common/openingOf";
import { Tiers } from "../../common/releaseConditions";
import { isLoggedIn } from "../../common/session";
import { UnderWay } from "../order/UnderWay";
import { mayHavePlace } from "../places";
import { InLottery, LotReceipt } from "../release/InLottery";
import { Cancelled, Checklist, LotteryRules } from "../release/parts";
import { WaitingRoom } from "../release/queues";
import { ReceiptCheck } from "../release/ReceiptCheck";
import { useEntry } from "../release/useEntry";
import { StatusPanel } from "../StatusPanel";
import { useRemembered } from "../useRemembered";
import { type Quantities, quantitiesOf, useChoice } from "./choice";
import { ChoiceBar, IfFewer, OfferedWines } from "./OfferedWines";
import type { OfferItem, OfferProps } from "./OfferProps";
import { Admitted, OnWaitlists } from "./Outcome";

/** A release of several wines. The customer chooses beforehand, and one click enters for all. */
export function SeveralWines(props: OfferProps) {
  const { event } = props;
  const opening = useOpening(event);
  /** The paid units of a customer who has chosen to enter again. */
  const [bought, setBought] = useState<Quantities>();
  const items = props.items.map((it) => ({
    ...it,
    taken: bought?.[it.productId] ?? 0,
    limit: Math.max(0, it.limit - (bought?.[it.productId] ?? 0)),
    ...(!opening.isEarly &&
      event.status !== "SCHEDULED" && { left: it.status === "SCHEDULED" ? 0 : it.remaining }),
  }));
  const choice = useChoice(event.id, items, event.minimumBottles);
  const request = { items: choice.items, acceptsFewer: choice.acceptsFewer };
  const own = useEntry(event, props.reload, request, !!bought);
  const { entry, reload } = own;
  // The button is below the wines, and its result is shown above them.
  useEffect(() => void (entry && scrollTo(0, 0)), [entry?.outcome]);

  // Only the first order after a click is compared with the choice. Later ones come from waitlists.
  const [firstOrder, setFirstOrder] = useRemembered(`first-order:${event.id}`, "");
  useEffect(() => {
    if (entry?.orderId && !firstOrder) setFirstOrder(entry.orderId);
  }, [entry?.orderId]);
  const asked = !firstOrder || firstOrder === entry?.orderId ? choice.quantities : {};
  const enter = () => {
    setFirstOrder("");
    return own.enter();
  };

  const chooseAgain = (paid: Quantities) => {
    setBought(paid);
    if (Object.keys(paid).length > 0) choice.change({ quantities: {} });
    own.startAgain();
  };
  const outcome = { event, items, asked, reload, chooseAgain };
  const all = { ...props, items, opening, choice, own: { ...own, enter } };
  const sent = quantitiesOf(entry && (entry.items ?? choice.items));
  const isOver = event.status === "CLOSED" || !!event.cancellationMessage;
  const mayHaveLot = isDrawn(event) && isLoggedIn() && mayHavePlace(event.id);
  return (
    <>
      {entry?.outcome === "ADMITTED" && !event.cancellationMessage ? (
        <Admitted key={entry.orderId} {...outcome} entry={entry} />
      ) : entry?.outcome === "WAITING" && !isOver ? (
        <OnWaitlists {...outcome} entry={entry} />
      ) : (
        <>
          <Status {...all} />
          <OfferedWines items={items} choice={entry || isOver ? undefined : choice}>
            {(item) => (
              <p class="soft">
                {sent[item.productId]
                  ? text.chosen({ units: unitsOf(item, sent[item.productId]!) })
                  : stockOf(item, event)}
              </p>
            )}
          </OfferedWines>
          {!entry && !isOver && <Enter {...all} />}
        </>
      )}
      {mayHaveLot && entry?.outcome !== "ADMITTED" && <LotReceipt event={event.id} />}
      <Tiers event={event} pack={1} />
      {props.story}
      {event.status === "CLOSED" && <ReceiptCheck event={event} />}
    </>
  );
}

function useOpening(event: SaleEvent) {
  const at = openingOf(event);
  const seconds = useSecondsLeft(at);
  const isEarly = (event.status === "SCHEDULED" || at !== event.startsAt) && seconds > 0;
  return { at, seconds, isEarly, isTooEarly: isEarly && seconds > lotterySeconds(event) };
}

type Props = OfferProps & {
  opening: ReturnType<typeof useOpening>;
  choice: ReturnType<typeof useChoice>;
  own: ReturnType<typeof useEntry>;
};

function Status({ event, opening, own: { entry, reload }, RemindMe }: Props) {
  const words = messages.release;
  const at = time(opening.at);
  if (event.cancellationMessage) return <Cancelled words={event.cancellationMessage} />;
  if (event.status === "CLOSED") return <StatusPanel title={words.closed} settled />;
  if (entry?.outcome === "QUEUED")
    return <WaitingRoom event={event} entry={entry} reload={reload} />;
  if (event.status === "PAUSED") return <UnderWay {...words.paused} />;
  if (entry?.outcome === "IN_LOTTERY")
    return <InLottery event={event.id} entry={entry} reload={reload} />;
  if (opening.isTooEarly) {
    return (
      <StatusPanel title={words.opens({ date: longDay(opening.at), at })}>
        <Countdown seconds={opening.seconds} />
        <p>{text.chooseNow}</p>
        <Checklist event={event} />
        <div class="row">
          <RemindMe event={{ ...event, startsAt: opening.at }} wine={undefined} />
        </div>
      </StatusPanel>
    );
  }
  if (opening.isEarly && isDrawn(event)) {
    return (
      <StatusPanel title={words.lottery.isOpen({ at })}>
        <Countdown seconds={opening.seconds} />
        <p>{text.sameChance}</p>
      </StatusPanel>
    );
  }
  if (!opening.isEarly && event.status === "SOLD_OUT") {
    return (
      <StatusPanel title={text.allTaken} settled>
        {event.waitingLine && <p>{text.canQueue}</p>}
      </StatusPanel>
    );
  }
  return (
    <StatusPanel title={words.isOpen}>
      <p>{text.oneClick}</p>
    </StatusPanel>
  );
}

function Enter({ event, opening, choice, own }: Props) {
  const { problem } = own;
  const isSoldOut = !opening.isEarly && event.status === "SOLD_OUT";
  const label = () => {
    if (opening.isTooEarly) return messages.release.opensAt({ at: time(opening.at) });
    if (!isLoggedIn()) return messages.layout.signIn;
    if (opening.isEarly && isDrawn(event)) return messages.release.lottery.enter;
    return isSoldOut && event.waitingLine ? text.joinQueues : text.order;
  };
  // A choice below the minimum is sent, because only the server knows whether the minimum yields.
  const isBlocked =
    opening.isTooEarly ||
    event.status === "PAUSED" ||
    own.isBusy ||
    (isLoggedIn() && choice.bottles === 0);
  const code = choice.acceptsFewer ? "CHOICE_SOLD_OUT" : "CHOICE_INCOMPLETE";
  return (
    <>
      <IfFewer
        choice={choice}
        words={event.waitingLine ? { ...text.ifFewer, rest: text.restAndQueue } : text.ifFewer}
      />
      <ChoiceBar
        choice={choice}
        label={label()}
        isBlocked={isBlocked}
        problem={problem?.code === "SOLD_OUT" ? { ...problem, code } : problem}
        onClick={() => (isLoggedIn() ? void own.enter() : logInFirst())}
      />
      {opening.isEarly && <LotteryRules event={{ ...event, startsAt: opening.at }} />}
    </>
  );
}

const unitsOf = ({ wine }: OfferItem, count: number) =>
  messages.units({ count, pack: wine.packSize });

function stockOf(item: OfferItem, { waitingLine }: SaleEvent) {
  if (item.left === undefined || item.status === "CLOSED")
    return text.inAll({ units: unitsOf(item, item.quantity) });
  if (item.status === "SCHEDULED") return text.notYet;
  if (item.left > 0) return text.left({ units: unitsOf(item, item.left) });
  const { soldOut, waiting } = messages.shelf;
  return waitingLine ? `${soldOut} · ${waiting({ count: item.waiting })}` : soldOut;
}
