import { useEffect, useState } from "preact/hooks";
import { messages } from "../../messages";
import { ballotTexts as text, offerTexts, releaseTexts } from "../../messages/later";
import type { BallotView, Entry } from "../../common/api";
import { can } from "../../common/actions";
import { apiPath } from "../../common/apiPath";
import { useSecondsLeft } from "../../common/Countdown";
import { Failure } from "../../common/Failure";
import { dayAndTime, ordinal } from "../../common/format";
import { useChanges } from "../../common/live";
import { hasEnded } from "../../common/orderFacts";
import { logInFirst } from "../../common/user";
import { freshKey } from "../../common/idempotencyKey";
import { retryWhileUnavailable } from "../../common/postOnce";
import { call, isLoggedIn } from "../../common/session";
import { useAction } from "../../common/useAction";
import { isCached, useLoaded } from "../../common/useLoaded";
import { storeReceipt } from "../storedReceipt";
import { LeaveButton } from "../LeaveButton";
import { useOrder } from "../order/useOrder";
import { BallotProof } from "../release/BallotProof";
import { LotReceipt } from "../release/InLottery";
import { BallotRules } from "./BallotRules";
import { BallotStatus } from "./BallotStatus";
import { quantitiesOf, useChoice } from "./choice";
import { ContradictedEntry } from "./ContradictedEntry";
import { ChoiceBar, IfFewer, OfferedWines } from "./OfferedWines";
import type { OfferItem, OfferProps } from "./OfferProps";

/** The problem codes that have their own wording in a ballot. */
const BALLOT_CODES: Record<string, string> = {
  SALE_CLOSED: "ENTRIES_CLOSED",
  CONFLICT_OF_INTEREST: "STAFF_CANNOT_ENTER",
};

/** A ballot from its announcement to the payment, with the customer's entry. */
export function Ballot(props: OfferProps & { ballot: BallotView }) {
  const { sale, ballot, RemindMe } = props;
  // A wine that still lacks its bottles takes no entries.
  const items = props.items.map((it) => (it.status === "SCHEDULED" ? { ...it, limit: 0 } : it));
  const { id } = sale;
  const ownPath = apiPath("/api/sales/{id}/entries/me", { id });
  // The entry is always requested, because the customer may have made it on another device.
  const optionalPath = apiPath("/api/sales/{id}/entries/me", { id, optional: true });
  const ownLot = useLoaded(isLoggedIn() ? optionalPath : undefined);
  const entry = ownLot.data;
  const hasTime = useSecondsLeft(ballot.entriesUntil) > 0;
  useEffect(() => void ownLot.reload(), [ballot.stage, sale.status]);
  useChanges((change) => {
    const isNews = change ? change.id !== entry?.orderId : entry?.outcome === "WAITLISTED";
    if (entry && isNews) void ownLot.reload();
  });
  const choice = useChoice(id, items, sale.minimumBottles);
  const [isChanging, setChanging] = useState(false);
  const { isBusy, problem, run } = useAction();
  if (isLoggedIn() && !isCached(optionalPath) && !ownLot.problem)
    return <progress aria-label={sale.name} />;

  const takesEntries = ballot.stage === "ENTERING" && hasTime && sale.status !== "CLOSED";
  const canChange = can(entry?.actions?.order);
  const isChoosing = takesEntries && (!entry || (isChanging && canChange));
  const enter = async () => {
    // An entry replaces the earlier one, so each click has a key of its own.
    const headers = { "Idempotency-Key": freshKey() };
    const body = { items: choice.items, acceptsFewer: choice.acceptsFewer };
    const { lotReceipt } = await retryWhileUnavailable(() =>
      call("POST", apiPath("/api/sales/{id}/entries", { id }), { body, headers }),
    );
    storeReceipt(id, lotReceipt);
    await ownLot.reload();
    setChanging(false);
    scrollTo(0, 0);
  };
  const afterWithdrawal = () => {
    storeReceipt(id, undefined);
    return ownLot.reload();
  };
  const toggleChange = () => {
    choice.change({ quantities: quantitiesOf(entry?.items), acceptsFewer: !!entry?.acceptsFewer });
    setChanging(!isChanging);
  };

  return (
    <>
      {ownLot.problem?.status !== 404 && <Failure of={ownLot.problem} />}
      {entry?.excluded && (
        <p class="notice warning">
          {text.excluded}{" "}
          {entry.exclusionReason && text.exclusionReason({ reason: entry.exclusionReason })}{" "}
          {!ballot.listHash && text.canReadmit({ until: dayAndTime(ballot.listClosesAt) })}
        </p>
      )}
      {isLoggedIn() && !ownLot.problem && <ContradictedEntry sale={id} shown={entry?.lotReceipt} />}
      <BallotStatus sale={sale} ballot={ballot} entry={entry} RemindMe={RemindMe}>
        {canChange && (
          <button class="button" type="button" onClick={toggleChange}>
            {isChanging ? text.stay : text.change}
          </button>
        )}
        <LeaveButton
          action={entry?.actions?.leave}
          path={ownPath}
          reload={afterWithdrawal}
          text={text}
        />
      </BallotStatus>
      {props.story}
      <OfferedWines items={items} choice={isChoosing ? choice : undefined}>
        {(item) => <Lot item={item} entry={entry} />}
      </OfferedWines>
      {isChoosing && (
        <>
          {items.some((it) => it.limit > 1) && <IfFewer choice={choice} words={text.ifFewer} />}
          <ChoiceBar
            choice={choice}
            label={!isLoggedIn() ? messages.layout.signIn : entry ? text.save : text.enter}
            isBlocked={isBusy || (isLoggedIn() && choice.bottles === 0)}
            problem={problem && { ...problem, code: BALLOT_CODES[problem.code] ?? problem.code }}
            onClick={() => (isLoggedIn() ? void run(enter) : logInFirst())}
          />
        </>
      )}
      {entry && <LotReceipt sale={id} />}
      {ballot.listHash && <BallotProof release={sale} items={items} />}
      <BallotRules sale={sale} ballot={ballot} />
    </>
  );
}

/** What the customer has requested of one wine and, after the draw, their place and their win. */
function Lot({ item, entry }: { item: OfferItem; entry: Entry | undefined }) {
  const units = (count: number) => ({ units: messages.units({ count, pack: item.wine.packSize }) });
  const { quantity, place, won, lost, orderId } =
    entry?.items?.find((it) => it.productId === item.productId) ?? {};
  return (
    <>
      <p class="soft">{offerTexts.inAll(units(item.quantity))}</p>
      {item.status === "SCHEDULED" && <p class="soft">{offerTexts.notYet}</p>}
      {!!quantity && (
        <p>
          <strong>{releaseTexts.lot.requested(units(quantity))}</strong>
        </p>
      )}
      {place && (
        <p class="row">
          {won && orderId ? (
            <Win key={orderId} {...{ item, orderId, place }} {...units(won)} />
          ) : (
            <Result place={place} words={lost ? text.noBottle : text.notWon} />
          )}
          {orderId && <a href={`/orders/${orderId}`}>{releaseTexts.request.order}</a>}
        </p>
      )}
      {lost && <p>{text.bottlesLost(units(lost))}</p>}
    </>
  );
}

type WinProps = { item: OfferItem; orderId: string; place: number; units: string };

/** The draw's result never changes, so only the order tells whether a win still stands. */
function Win({ item, orderId, place, units }: WinProps) {
  const order = useOrder(orderId, false).data;
  if (!order) return null;
  if (order.status === "TIMEOUT") return <Result place={place} words={text.winExpired} />;
  if (hasEnded(order) || !order.lines.some((it) => it.productId === item.productId))
    return <Result place={place} words={text.winCancelled} />;
  return <Result place={place} words={text.won({ units })} isWin />;
}

const Result = ({ place, words, isWin }: { place: number; words: string; isWin?: boolean }) => (
  <span class={`badge ${isWin ? "success" : "ended"}`}>
    {text.place({ place: ordinal(place) })} · {words}
  </span>
);
