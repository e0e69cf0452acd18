import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { canPayOffline } from "../../common/shop";
import { messages } from "../../messages";
import type { SaleEvent, Wine } from "../../common/api";
import { Countdown, useSecondsLeft } from "../../common/Countdown";
import { longDay, time, money } from "../../common/format";
import { isLoggedIn } from "../../common/session";
import { Tally } from "../../common/Tally";
import { Failure } from "../../common/Failure";
import { logInFirst } from "../../common/member";
import { UnderWay } from "../order/UnderWay";
import { StatusPanel } from "../StatusPanel";
import { useDeliveryCost } from "../useDeliveryCost";
import { RemindMe } from "./RemindMe";
import { openingOf } from "../../common/openingOf";
import { useEntry } from "./useEntry";
import { useWanted } from "./useWanted";
import { Cancelled, Checklist, LotteryRules, Unpaid } from "./parts";
import { laterPart } from "../laterPart";
import { isDrawn, lotterySeconds } from "../../common/lottery";
import { mayHavePlace } from "../places";

// These parts are in the later download. Only members see them, and their browsers have already
// loaded that code.
const Admitted = laterPart((later) => later.Admitted);
const Choice = laterPart((later) => later.Choice);
const InLottery = laterPart((later) => later.InLottery);
const LotReceipt = laterPart((later) => later.LotReceipt);
const Waiting = laterPart((later) => later.Waiting);
const WaitingRoom = laterPart((later) => later.WaitingRoom);

type Props = { event: SaleEvent; wine: Wine; reload: () => Promise<void> };

/** The status of the event and of the customer's entry, with the button to enter. */
export function ReleaseStatus({ event, wine, reload }: Props) {
  const chosen = useWanted(event, wine.packSize);
  const request = chosen.wanted.quantity > 1 ? chosen.wanted : { quantity: 1 };
  const own = useEntry(event, reload, request, chosen.bought > 0);
  const mayHaveLot = isDrawn(event) && isLoggedIn() && mayHavePlace(event.id);
  return (
    <>
      <Status event={event} wine={wine} own={own} chosen={chosen} />
      {mayHaveLot && own.entry?.outcome !== "ADMITTED" && <LotReceipt event={event.id} />}
    </>
  );
}

function Status({
  event,
  wine,
  own,
  chosen,
}: Omit<Props, "reload"> & {
  own: ReturnType<typeof useEntry>;
  chosen: ReturnType<typeof useWanted>;
}) {
  const { entry, isNew, enter, reload, isBusy } = own;
  const { quantity, acceptsFewer } = chosen.wanted;
  const choice = isLoggedIn() && chosen.limit > 1 && <Choice {...chosen} pack={wine.packSize} />;
  const opensAt = openingOf(event);
  const secondsLeft = useSecondsLeft(opensAt);
  const price = (event.price ?? wine.price) * quantity;
  const delivery = useDeliveryCost(price);
  const total = price + delivery.cost;
  const text = messages.release;
  // An entry is often refused as sold out before the release's new status arrives. The page then
  // treats the release as sold out until the next status arrives.
  const [refusedAt, wantedAll] = useMemo(
    () => [event, quantity > 1 && !acceptsFewer] as const,
    [own.problem],
  );
  // A customer who wanted all units or none may still get fewer.
  const problem =
    own.problem?.code === "SOLD_OUT" && wantedAll
      ? { ...own.problem, code: "TOO_FEW" }
      : own.problem;
  const isJustSoldOut = problem?.code === "SOLD_OUT" && refusedAt === event;
  if (event.cancellationMessage) {
    return <Cancelled words={event.cancellationMessage} />;
  }
  if (entry?.outcome === "ADMITTED") {
    const startAgain = (bought: number) => {
      chosen.setBought(bought);
      own.startAgain();
    };
    return (
      <Admitted
        event={event}
        entry={entry}
        pack={wine.packSize}
        isNew={isNew}
        startAgain={startAgain}
      />
    );
  }
  if (event.status === "CLOSED") {
    return <StatusPanel title={text.closed} settled />;
  }
  if (entry?.outcome === "QUEUED")
    return <WaitingRoom pack={wine.packSize} event={event} entry={entry} reload={reload} />;
  if (entry?.outcome === "WAITING") {
    return <Waiting pack={wine.packSize} event={event} position={entry.position} reload={reload} />;
  }
  const isEarly = (event.status === "SCHEDULED" || opensAt !== event.startsAt) && secondsLeft > 0;
  if (isEarly && secondsLeft > lotterySeconds(event) && entry?.outcome !== "IN_LOTTERY") {
    return (
      <Before
        wine={wine}
        event={{ ...event, startsAt: opensAt }}
        seconds={secondsLeft}
        choice={choice}
      />
    );
  }
  if (event.status === "PAUSED") return <UnderWay {...text.paused} />;

  if (entry?.outcome === "IN_LOTTERY")
    return <InLottery event={event.id} entry={entry} pack={wine.packSize} reload={reload} />;
  const take = () => (isLoggedIn() ? void enter() : logInFirst());
  if (isEarly && isDrawn(event)) {
    return (
      <StatusPanel title={text.lottery.isOpen({ at: time(opensAt) })}>
        <Countdown seconds={secondsLeft} />
        <Failure of={problem} />
        {choice}
        <button class="button primary huge" type="button" aria-disabled={isBusy} onClick={take}>
          {isLoggedIn() ? text.lottery.enter : messages.layout.signIn}
        </button>
        <p class="soft">
          {text.lottery.sameChance({ price: money(total), canPayOffline })} {delivery.note}
        </p>
      </StatusPanel>
    );
  }
  if (!isEarly && (event.status === "SOLD_OUT" || isJustSoldOut)) {
    return (
      <StatusPanel title={text.soldOut({ count: event.quantity, pack: wine.packSize })} settled>
        {!isJustSoldOut && <Unpaid event={event} />}
        {event.waitingLine && choice}
        <Failure of={problem} />
        <div class="row">
          {event.waitingLine && (
            <button class="button primary" type="button" aria-disabled={isBusy} onClick={take}>
              {text.joinLine({ place: event.waiting + 1 })}
            </button>
          )}
          <a class="button" href="/">
            {messages.status.otherWines}
          </a>
        </div>
      </StatusPanel>
    );
  }
  return (
    <StatusPanel title={text.isOpen}>
      <Failure of={problem} />
      {choice}
      <button class="button primary huge" type="button" aria-disabled={isBusy} onClick={take}>
        {isLoggedIn()
          ? text.take({ count: quantity, pack: wine.packSize })
          : messages.layout.signIn}
      </button>
      <Tally count={event.remaining} of={event.quantity} />
      <p class="soft">
        {text.oneClick({ price: money(total), canPayOffline })} {delivery.note}
      </p>
    </StatusPanel>
  );
}

type BeforeProps = { event: SaleEvent; wine: Wine; seconds: number; choice: ComponentChildren };

function Before({ event, wine, seconds, choice }: BeforeProps) {
  const text = messages.release;
  const start = time(event.startsAt);
  return (
    <StatusPanel title={text.opens({ date: longDay(event.startsAt), at: start })}>
      <Countdown seconds={seconds} />
      {choice}
      <button class="button primary large" type="button" aria-disabled="true">
        {text.opensAt({ at: start })}
      </button>
      <Checklist event={event} />
      <div class="row">
        <RemindMe event={event} wine={wine} />
      </div>
      <LotteryRules event={event} />
    </StatusPanel>
  );
}
