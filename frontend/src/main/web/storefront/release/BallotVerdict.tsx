import { user } from "../../common/user";
import { proofTexts as text, releaseTexts } from "../../messages/later";
import type { Outcome } from "./ballotOutcomes";
import type { Verdict, Verified } from "./verifyBallot";

/** @param wines the titles, in the offer's order */
type Props<T> = { of: T; wines: string[] };

/** The result of a check. It is green only if the reader's own lot was found, and takes part. */
export function BallotVerdict({ of: verdict, wines }: Props<Verdict>) {
  if (!verdict.isRight) {
    const reasons = { ...releaseTexts.receipt.wrong, ...text.wrong };
    return <p class="notice danger">{reasons[verdict.because]}</p>;
  }
  const { lots, excluded, items, own, rankings, doubt } = verdict;
  const reader = user.get()?.id;
  const isOfOther = !!own && !!reader && own.customer !== reader;
  const isIn = own?.state === "ENTERED";
  const headline = !own ? text.passed : isIn ? text.entered : text.excluded;
  const tone = !own ? "" : isIn && !isOfOther ? "success" : "warning";
  return (
    <div class="stack">
      <div class={`notice stack ${tone}`}>
        <p>
          <strong>{isOfOther ? releaseTexts.receipt.otherAccount : headline}</strong>
        </p>
        {!isOfOther && <OwnLot of={verdict} wines={wines} />}
        <p>{text.listRight({ lots, excluded })}</p>
        {rankings && (
          <p>
            {text.drawRight} {doubt ? text.doubt[doubt] : text.notSteered({ excluded })}
          </p>
        )}
        {!own && <p>{text.noReceipt}</p>}
      </div>
      {excluded > 0 && <p class="notice warning">{text.exclusions({ excluded })}</p>}
      {items.map(
        ({ writtenOff = 0, soldAtCounter = 0 }, item) =>
          writtenOff + soldAtCounter > 0 && (
            <p class="notice warning">
              {text.lostEarlier({ wine: wines[item]!, writtenOff, soldAtCounter })}
            </p>
          ),
      )}
      {verdict.outcomes && <Bottles of={verdict.outcomes} wines={wines} />}
    </div>
  );
}

function OwnLot({ of: { own, rankings, outcomes }, wines }: Props<Verified>) {
  if (!own) return null;
  return (
    <ul class="stack">
      {own.units.map((asked, item) => {
        if (asked === 0) return null;
        const { productId, lots = [], won } = rankings?.[item] ?? {};
        const place = lots.findIndex((it) => it.person === own.person) + 1;
        const lines = outcomes?.lines.filter(
          (it) => it.productId === productId && it.person === own.person,
        );
        return (
          <li>
            {text.requested({ wine: wines[item]!, asked })}{" "}
            {place > 0 && text.place({ place, of: lots.length, units: won?.get(place) ?? 0 })}{" "}
            {lines?.map(describe).join(" ")}
          </li>
        );
      })}
    </ul>
  );
}

function Bottles({ of, wines }: Props<NonNullable<Verified["outcomes"]>>) {
  const { accounts, interventions } = of;
  return (
    <div class={`notice stack ${interventions.length > 0 ? "warning" : ""}`}>
      <p>
        <strong>{interventions.length > 0 ? text.intervened : text.byTheDraw}</strong>
      </p>
      <ul class="stack">
        {accounts.map((account, item) => (
          <li>
            {text.account({ wine: wines[item]!, ...account })}{" "}
            <strong>
              {summed(interventions.filter((it) => it.productId === account.productId))
                .map(describe)
                .join(" ")}
            </strong>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** A wine that is cancelled has a line for each of its orders, so equal lines are added up. */
function summed(lines: Outcome[]) {
  const sums = new Map<string, Outcome>();
  for (const line of lines) {
    const key = describe({ ...line, units: 0 });
    sums.set(key, { ...line, units: line.units + (sums.get(key)?.units ?? 0) });
  }
  return [...sums.values()];
}

function describe(line: Outcome) {
  return text.outcome({ event: line.event, units: line.units, cause: causeOf(line) });
}

function causeOf({ by, reason, isLate }: Outcome) {
  if (reason === "STAFF_INVOLVED" || reason === "ACCOUNT_BLOCKED") {
    return by === "CUSTOMER" ? "BOTH" : "INVOLVED";
  }
  return isLate ? "LATE" : (by ?? reason ?? "");
}
