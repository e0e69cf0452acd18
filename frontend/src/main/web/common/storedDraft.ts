/**
 * A checkout's draft belongs to its tab, and ends with it. A login link opens in a new tab, so its
 * request offers the draft to the login of that address, once and for a short time.
 */

export const DRAFT = "checkout-draft";
const OFFER = "offered-draft";
const OFFER_MILLIS = 30 * 60_000;

type Offer = { email: string; until: number; draft: object };

const storedOffer = (): Offer | null => JSON.parse(localStorage.getItem(OFFER) ?? "null");

/** A visitor's draft survives a login, but a user's draft is shown to no one else. */
export function draftOf(userId: string | undefined): object {
  const { owner, ...draft } = JSON.parse(sessionStorage.getItem(DRAFT) ?? "{}");
  return !owner || owner === userId ? draft : {};
}

export function offerDraft(email: string, draft: object) {
  if (Object.keys(draft).length === 0) return;
  const until = Date.now() + OFFER_MILLIS;
  localStorage.setItem(OFFER, JSON.stringify({ email: email.toLowerCase(), until, draft }));
  sessionStorage.setItem(OFFER, `${until}`);
  expireOffer();
}

/** Passes on what is typed while the email is on its way, if this tab has made the offer. */
export function updateOffer(draft: object) {
  const offer = storedOffer();
  if (offer && sessionStorage.getItem(OFFER) === `${offer.until}`)
    localStorage.setItem(OFFER, JSON.stringify({ ...offer, draft }));
}

export const withdrawOffer = () => localStorage.removeItem(OFFER);

/** Any login ends the offer, but only that of its address gets the draft. */
export function acceptOffer(email: string) {
  const offer = storedOffer();
  withdrawOffer();
  if (offer?.email === email.toLowerCase() && Date.now() < offer.until)
    sessionStorage.setItem(DRAFT, JSON.stringify(offer.draft));
}

function expireOffer() {
  const left = (storedOffer()?.until ?? 0) - Date.now();
  if (left > 0) setTimeout(expireOffer, left);
  else withdrawOffer();
}

expireOffer();
