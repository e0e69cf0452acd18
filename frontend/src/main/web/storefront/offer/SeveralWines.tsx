import { useEffect, useState } from "preact/hooks";
import { messages } from "../../messages";
import { offerTexts as text } from "../../messages/later";
import type { Sale } from "../../common/api";
import { Countdown, useSecondsLeft } from "../../common/Countdown";
import { longDay, time } from "../../common/format";
import { isDrawn, lotterySeconds } from "../../common/lottery";
import { logInFirst } from "../../common/user";
import { openingOf } from "../../common/openingOf";
import { Tiers } from "../../common/releaseConditions";
import { isLoggedIn } from "../../common/session";
import { InProgress } from "../order/InProgress";
import { InLottery, LotReceipt } from "../release/InLottery";
import { Cancelled, Checklist, LotteryRules } from "../release/parts";
import { EntryQueue } from "../release/waiting";
import { ReceiptCheck } from "../release/ReceiptCheck";
import { UnpaidGrants } from "../release/UnpaidGrants";
import { useEntry } from "../release/useEntry";
import { StatusPanel } from "../StatusPanel";
import { usePersistentState } from "../usePersistentState";
import { type Quantities, quantitiesOf, useChoice } from "./choice";
import { ChoiceBar, IfFewer, OfferedWines } from "./OfferedWines";
import type { OfferItem, OfferProps } from "./OfferProps";
import { Admitted, OnWaitlists } from "./Outcome";

/** A release of several wines. The customer chooses beforehand, and one click enters for all. */
export function SeveralWines(props: OfferProps) {
  const { sale } = props;
  const opening = useOpening(sale);
  /** The paid units of a customer who has chosen to enter again. */
  const [bought, setBought] = useState<Quantities>();
  const items = props.items.map((it) => ({
    ...it,
    taken: bought?.[it.productId] ?? 0,
    limit: Math.max(0, it.limit - (bought?.[it.productId] ?? 0)),
    ...(!opening.isEarly &&
      sale.status !== "SCHEDULED" && { left: it.status === "SCHEDULED" ? 0 : it.remaining }),
  }));
  const choice = useChoice(sale.id, items, sale.minimumBottles);
  const request = { items: choice.items, acceptsFewer: choice.acceptsFewer };
  const entryState = useEntry(sale, props.reload, request, !!bought);
  const { shownSale, entry, reload } = entryState;
  // The button is below the wines, and its result is shown above them.
  useEffect(() => void (entry && scrollTo(0, 0)), [entry?.outcome]);

  // Only the first order after a click is compared with the choice. Later ones come from waitlists.
  const [firstOrder, setFirstOrder] = usePersistentState(`first-order:${sale.id}`, "");
  useEffect(() => {
    if (entry?.orderId && !firstOrder) setFirstOrder(entry.orderId);
  }, [entry?.orderId]);
  const asked = !firstOrder || firstOrder === entry?.orderId ? choice.quantities : {};
  const enter = () => {
    setFirstOrder("");
    return entryState.enter();
  };

  const chooseAgain = (paid: Quantities) => {
    setBought(paid);
    if (Object.keys(paid).length > 0) choice.change({ quantities: {} });
    entryState.startAgain();
  };
  const outcome = { sale, items, asked, reload, chooseAgain };
  const all = {
    ...props,
    sale: shownSale,
    items,
    opening,
    choice,
    entryState: { ...entryState, enter },
  };
  const sent = quantitiesOf(entry && (entry.items ?? choice.items));
  const isOver = shownSale.status === "CLOSED" || !!shownSale.cancellationMessage;
  return (
    <>
      {entryState.mayHaveGrants && (
        <UnpaidGrants sale={sale.id} wines={items.map((it) => it.wine)} />
      )}
      {entry?.outcome === "ADMITTED" && !sale.cancellationMessage ? (
        <Admitted key={entry.orderId} {...outcome} entry={entry} />
      ) : entry?.outcome === "WAITLISTED" && !isOver ? (
        <OnWaitlists {...outcome} entry={entry} />
      ) : (
        <>
          <Status {...all} />
          <OfferedWines items={items} choice={entry || isOver ? undefined : choice}>
            {(item) => (
              <p class="soft">
                {sent[item.productId]
                  ? text.chosen({ units: unitsOf(item, sent[item.productId]!) })
                  : stockOf(item, sale)}
              </p>
            )}
          </OfferedWines>
          {!entry && !isOver && <Enter {...all} />}
        </>
      )}
      {entryState.hasLot && entry?.outcome !== "ADMITTED" && <LotReceipt sale={sale.id} />}
      <Tiers sale={sale} pack={1} />
      {props.story}
      {sale.status === "CLOSED" && <ReceiptCheck sale={sale} />}
    </>
  );
}

function useOpening(sale: Sale) {
  const at = openingOf(sale);
  const seconds = useSecondsLeft(at);
  const isEarly = (sale.status === "SCHEDULED" || at !== sale.startsAt) && seconds > 0;
  return { at, seconds, isEarly, isTooEarly: isEarly && seconds > lotterySeconds(sale) };
}

type Props = OfferProps & {
  opening: ReturnType<typeof useOpening>;
  choice: ReturnType<typeof useChoice>;
  entryState: ReturnType<typeof useEntry>;
};

function Status({ sale, opening, entryState: { entry, reload }, RemindMe }: Props) {
  const words = messages.release;
  const at = time(opening.at);
  if (sale.cancellationMessage) return <Cancelled words={sale.cancellationMessage} />;
  if (sale.status === "CLOSED") return <StatusPanel title={words.closed} settled />;
  if (entry?.outcome === "QUEUED") return <EntryQueue sale={sale} entry={entry} reload={reload} />;
  if (sale.status === "PAUSED") return <InProgress {...words.paused} />;
  if (entry?.outcome === "IN_LOTTERY")
    return <InLottery sale={sale.id} entry={entry} reload={reload} />;
  if (opening.isTooEarly) {
    return (
      <StatusPanel title={words.opens({ date: longDay(opening.at), at })}>
        <Countdown seconds={opening.seconds} />
        <p>{text.chooseNow}</p>
        <Checklist sale={sale} />
        <div class="row">
          <RemindMe sale={{ ...sale, startsAt: opening.at }} wine={undefined} />
        </div>
      </StatusPanel>
    );
  }
  if (opening.isEarly && isDrawn(sale)) {
    return (
      <StatusPanel title={words.lottery.isOpen({ at })}>
        <Countdown seconds={opening.seconds} />
        <p>{text.sameChance}</p>
      </StatusPanel>
    );
  }
  if (!opening.isEarly && sale.status === "SOLD_OUT") {
    return (
      <StatusPanel title={text.allTaken} settled>
        {sale.hasWaitlist && <p>{text.canJoinWaitlist}</p>}
      </StatusPanel>
    );
  }
  return (
    <StatusPanel title={words.isOpen}>
      <p>{text.oneClick}</p>
    </StatusPanel>
  );
}

function Enter({ sale, opening, choice, entryState }: Props) {
  const { problem } = entryState;
  const isSoldOut = !opening.isEarly && sale.status === "SOLD_OUT";
  const label = () => {
    if (opening.isTooEarly) return messages.release.opensAt({ at: time(opening.at) });
    if (!isLoggedIn()) return messages.layout.signIn;
    if (opening.isEarly && isDrawn(sale)) return messages.release.lottery.enter;
    return isSoldOut && sale.hasWaitlist ? text.joinWaitlists : text.order;
  };
  // A choice below the minimum is sent, because only the server knows whether the minimum yields.
  const isBlocked =
    opening.isTooEarly ||
    sale.status === "PAUSED" ||
    entryState.isBusy ||
    (isLoggedIn() && choice.bottles === 0);
  const code = choice.acceptsFewer ? "CHOICE_SOLD_OUT" : "CHOICE_INCOMPLETE";
  return (
    <>
      <IfFewer
        choice={choice}
        words={sale.hasWaitlist ? { ...text.ifFewer, rest: text.restAndWaitlist } : text.ifFewer}
      />
      <ChoiceBar
        isRelease
        choice={choice}
        label={label()}
        isBlocked={isBlocked}
        problem={problem?.code === "SOLD_OUT" ? { ...problem, code } : problem}
        onClick={() => (isLoggedIn() ? void entryState.enter() : logInFirst())}
      />
      {opening.isEarly && <LotteryRules sale={{ ...sale, startsAt: opening.at }} />}
    </>
  );
}

const unitsOf = ({ wine }: OfferItem, count: number) =>
  messages.units({ count, pack: wine.packSize });

function stockOf(item: OfferItem, { hasWaitlist }: Sale) {
  if (item.left === undefined || item.status === "CLOSED")
    return text.inAll({ units: unitsOf(item, item.quantity) });
  if (item.status === "SCHEDULED") return text.notYet;
  if (item.left > 0) return text.left({ units: unitsOf(item, item.left) });
  const { soldOut, waiting } = messages.shelf;
  return hasWaitlist ? `${soldOut} · ${waiting({ count: item.waiting })}` : soldOut;
}
