import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import type { Sale, Wine } from "../../common/api";
import { Countdown, useSecondsLeft } from "../../common/Countdown";
import { Failure } from "../../common/Failure";
import { longDay, time, money } from "../../common/format";
import { isDrawn, lotterySeconds } from "../../common/lottery";
import { openingOf } from "../../common/openingOf";
import { isLoggedIn } from "../../common/session";
import { canPayOffline } from "../../common/shop";
import { Tally } from "../../common/Tally";
import { logInFirst } from "../../common/user";
import { messages } from "../../messages";
import { laterPart } from "../laterPart";
import { InProgress } from "../order/InProgress";
import { StatusPanel } from "../StatusPanel";
import { useTotal } from "../useTotal";
import { Cancelled, Checklist, LotteryRules } from "./parts";
import { RemindMe } from "./RemindMe";
import { useEntry } from "./useEntry";
import { useQuantityChoice } from "./useQuantityChoice";

// These parts are in the later download. Only users see them, and their browsers have already
// loaded that code.
const Admitted = laterPart((later) => later.Admitted);
const Choice = laterPart((later) => later.Choice);
const InLottery = laterPart((later) => later.InLottery);
const LotReceipt = laterPart((later) => later.LotReceipt);
const UnpaidGrants = laterPart((later) => later.UnpaidGrants);
const Waitlisted = laterPart((later) => later.Waitlisted);
const EntryQueue = laterPart((later) => later.EntryQueue);

type Props = { sale: Sale; wine: Wine; reload: () => Promise<void> };

/** The status of the sale and of the customer's entry, with the button to enter. */
export function ReleaseStatus({ sale, wine, reload }: Props) {
  const chosen = useQuantityChoice(sale, wine.packSize);
  const request = chosen.requested.quantity > 1 ? chosen.requested : { quantity: 1 };
  const entryState = useEntry(sale, reload, request, chosen.bought > 0);
  return (
    <>
      {entryState.mayHaveGrants && <UnpaidGrants sale={sale.id} wines={[wine]} />}
      <Status sale={entryState.shownSale} wine={wine} entryState={entryState} chosen={chosen} />
      {entryState.hasLot && entryState.entry?.outcome !== "ADMITTED" && (
        <LotReceipt sale={sale.id} />
      )}
    </>
  );
}

function Status({
  sale,
  wine,
  entryState,
  chosen,
}: Omit<Props, "reload"> & {
  entryState: ReturnType<typeof useEntry>;
  chosen: ReturnType<typeof useQuantityChoice>;
}) {
  const { entry, isNew, enter, reload, isBusy } = entryState;
  const { quantity, acceptsFewer } = chosen.requested;
  const choice = isLoggedIn() && chosen.limit > 1 && <Choice {...chosen} pack={wine.packSize} />;
  const opensAt = openingOf(sale);
  const secondsLeft = useSecondsLeft(opensAt);
  const isBeyondTotals = !!sale.totals && quantity > sale.totals.length;
  const { delivery, total: quoted } = useTotal(
    [{ productId: wine.id, quantity, price: sale.price ?? wine.price }],
    isBeyondTotals ? "agreed" : "release",
  );
  const total = sale.totals?.[quantity - 1] ?? quoted;
  const text = messages.release;
  // An entry is often rejected as sold out before the release's new status arrives. The page then
  // treats the release as sold out until the next status arrives.
  const [rejectedAt, requestedAll] = useMemo(
    () => [sale, quantity > 1 && !acceptsFewer] as const,
    [entryState.problem],
  );
  // A customer who wanted all units or none may still get fewer.
  const problem =
    entryState.problem?.code === "SOLD_OUT" && requestedAll
      ? { ...entryState.problem, code: "TOO_FEW" }
      : entryState.problem;
  const isJustSoldOut = problem?.code === "SOLD_OUT" && rejectedAt === sale;
  if (sale.cancellationMessage) {
    return <Cancelled words={sale.cancellationMessage} />;
  }
  if (entry?.outcome === "ADMITTED") {
    const startAgain = (bought: number) => {
      chosen.setBought(bought);
      entryState.startAgain();
    };
    return (
      <Admitted
        sale={sale}
        entry={entry}
        pack={wine.packSize}
        isNew={isNew}
        reloadEntry={reload}
        startAgain={startAgain}
      />
    );
  }
  if (sale.status === "CLOSED") {
    return <StatusPanel title={text.closed} settled />;
  }
  if (entry?.outcome === "QUEUED")
    return <EntryQueue pack={wine.packSize} sale={sale} entry={entry} reload={reload} />;
  if (entry?.outcome === "WAITLISTED") {
    return <Waitlisted sale={sale} entry={entry} reload={reload} />;
  }
  const isEarly = (sale.status === "SCHEDULED" || opensAt !== sale.startsAt) && secondsLeft > 0;
  if (isEarly && secondsLeft > lotterySeconds(sale) && entry?.outcome !== "IN_LOTTERY") {
    return (
      <Before
        wine={wine}
        sale={{ ...sale, startsAt: opensAt }}
        seconds={secondsLeft}
        choice={choice}
      />
    );
  }
  if (sale.status === "PAUSED") return <InProgress {...text.paused} />;

  if (entry?.outcome === "IN_LOTTERY")
    return <InLottery sale={sale.id} entry={entry} pack={wine.packSize} reload={reload} />;
  const take = () => (isLoggedIn() ? void enter() : logInFirst());
  if (isEarly && isDrawn(sale)) {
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
  if (!isEarly && (sale.status === "SOLD_OUT" || isJustSoldOut)) {
    return (
      <StatusPanel title={text.soldOut} settled>
        {!isJustSoldOut && !!sale.unpaid && <p>{text.unpaid}</p>}
        {sale.hasWaitlist && choice}
        <Failure of={problem} />
        <div class="row">
          {sale.hasWaitlist && (
            <button class="button primary" type="button" aria-disabled={isBusy} onClick={take}>
              {text.joinWaitlist({ position: sale.waiting + 1 })}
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
      <Tally count={sale.remaining} of={sale.quantity} />
      <p class="soft">
        {text.oneClick({ price: money(total), canPayOffline })} {delivery.note}
      </p>
    </StatusPanel>
  );
}

type BeforeProps = { sale: Sale; wine: Wine; seconds: number; choice: ComponentChildren };

function Before({ sale, wine, seconds, choice }: BeforeProps) {
  const text = messages.release;
  const start = time(sale.startsAt);
  return (
    <StatusPanel title={text.opens({ date: longDay(sale.startsAt), at: start })}>
      <Countdown seconds={seconds} />
      {choice}
      <button class="button primary large" type="button" aria-disabled="true">
        {text.opensAt({ at: start })}
      </button>
      <Checklist sale={sale} />
      <div class="row">
        <RemindMe sale={sale} wine={wine} />
      </div>
      <LotteryRules sale={sale} />
    </StatusPanel>
  );
}
