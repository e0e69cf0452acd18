import { messages } from "../messages";
import type { Wine } from "./api";
import { number, time, weekday } from "./format";
import type { Sales } from "./sales";

type Props = { of: Wine } & Sales;

/** A wine is scarce if at most this many bottles or cases are left. */
const SCARCE = 12;

/**
 * Shows how many bottles this customer can get, or when the wine goes on sale. It shows nothing for
 * a wine of which there is plenty.
 */
export function Availability(props: Props) {
  if (!props.share && props.of.available > SCARCE) return null;
  const [figure, words] = describe(props);
  const isCount = typeof figure === "number";
  return (
    <p class="stock">
      {isCount && figure <= SCARCE && props.of.packSize > 0 && (
        <span class="tally" style={{ "--count": figure }} aria-hidden="true" />
      )}
      {isCount ? <b>{number(figure)}</b> : <strong>{figure}</strong>} {words}
    </p>
  );
}

function describe({ of: wine, release, share }: Props) {
  const text = messages.shelf;
  const waitingText = ({ waiting }: { waiting: number }) =>
    waiting > 0 && text.waiting({ count: waiting });
  if (share) return [share.quantity - share.taken, text.yours({ pack: wine.packSize })];
  if (wine.available > 0) return [wine.available, messages.left({ pack: wine.packSize })];
  if (!release) return [!wine.forSale ? text.offSale : text.soldOut, waitingText(wine)];
  if (release.ballot) return [text.inBallot];
  if (release.status === "SCHEDULED")
    return [`${weekday(release.startsAt)} ${time(release.startsAt)}`, text.onSale];
  return release.status === "OPEN"
    ? [release.remaining, text.leftInRelease({ pack: wine.packSize })]
    : [text.inRelease, waitingText(release)];
}
