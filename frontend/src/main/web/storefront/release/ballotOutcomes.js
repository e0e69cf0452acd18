// @ts-check
/** Follows each bottle of a ballot from the draw on, by the rules in `docs/reference/admission-log.md`. */

/**
 * @typedef {{ person: string, units: number[], acceptsFewer: boolean, state: string }} Lot
 *
 * @typedef {object} Outcome A line of the file.
 * @property {string} at
 * @property {string} event
 * @property {string} productId
 * @property {number} [place]
 * @property {string} [person]
 * @property {number} units
 * @property {string} [by]
 * @property {string} [reason]
 * @property {string} [dueAt]
 * @property {boolean} [isLate] of a payment; the verifier sets it
 *
 * @typedef {object} Ranking The draw of one wine.
 * @property {string} productId
 * @property {number} quantity
 * @property {Lot[]} lots in the order of their places
 * @property {Map<number, number>} won the units of each place that wins
 *
 * @typedef {object} Account Where the units of one wine are. The other numbers add up to `units`.
 * @property {string} productId
 * @property {number} units
 * @property {number} paid
 * @property {number} unpaid
 * @property {number} writtenOff
 * @property {number} soldAtCounter
 * @property {number} shelved
 * @property {number} free
 *
 * @typedef {{ holds: number, orderedAt?: number, isPaid?: boolean, isPassedOver?: boolean }} Claim
 * @typedef {{ winsMax?: number, paymentSeconds: number, endsAt: string }} Terms
 */

/** The clocks of the shop's servers may differ by this many milliseconds. */
const SKEW = 5000;

/**
 * Returns how many of the free units a lot takes.
 * @param {Lot} lot
 * @param {number} item the index of the wine
 * @param {number} free
 */
export function takes({ units, acceptsFewer }, item, free) {
  const requested = units[item] ?? 0;
  return requested <= free ? requested : acceptsFewer ? Math.max(0, free) : 0;
}

/**
 * Applies the lines one by one.
 * @param {Outcome[]} lines
 * @param {Ranking[]} rankings
 * @param {Terms} terms
 * @returns {{ wrongLine: number } | { accounts: Account[], interventions: Outcome[] }} the number of
 *   the first line that breaks a rule, from 1, or else where the bottles are
 */
export function followOutcomes(lines, rankings, terms) {
  /** @type {Map<Lot, Claim[]>} */
  const claimsOfLots = new Map();
  const wines = rankings.map((it, item) => new Wine(it, item, terms, claimsOfLots));
  const interventions = [];
  for (const [index, line] of lines.entries()) {
    const wine = wines.find((it) => it.account.productId === line.productId);
    if (!wine?.apply(line)) return { wrongLine: index + 1 };
    if (wine.isIntervention(line)) interventions.push(line);
  }
  return { accounts: wines.map((it) => it.finish()), interventions };
}

/** @param {Claim} claim */
const awaitsOrder = (claim) => claim.holds > 0 && claim.orderedAt === undefined;

/** @param {Claim} claim */
const isWin = (claim) => claim.holds > 0 || claim.orderedAt !== undefined;

class Wine {
  /**
   * @param {Ranking} ranking
   * @param {number} item the index of the wine
   * @param {Terms} terms
   * @param {Map<Lot, Claim[]>} claimsOfLots is shared by all wines
   */
  constructor({ productId, quantity, lots, won }, item, terms, claimsOfLots) {
    this.lots = lots;
    this.item = item;
    this.terms = terms;
    this.claimsOfLots = claimsOfLots;
    /** @type {Map<number, Claim>} Only the places that have won, or that a line has named. */
    this.claims = new Map();
    /** @type {Outcome | undefined} */
    this.closing = undefined;
    const none = { paid: 0, unpaid: 0, writtenOff: 0, soldAtCounter: 0, shelved: 0 };
    this.account = { productId, units: quantity, ...none, free: quantity };
    for (const [place, units] of won) this.give(this.claimAt(place), units);
  }

  /**
   * Returns whether the line keeps to the rules. If it does not, the wine must not be used again.
   * @param {Outcome} line
   */
  apply(line) {
    const { event, units, place, reason } = line;
    const mayBeEmpty = event === "CLOSED" || event === "PASSED_OVER";
    if (!Number.isInteger(units) || units < (mayBeEmpty ? 0 : 1)) return false;
    if (place !== undefined) {
      const lot = Number.isInteger(place) ? this.lots[place - 1] : undefined;
      return !!lot && lot.person === line.person && this.applyToLot(line, place, lot);
    }
    switch (event) {
      case "ADDED":
        this.account.units += units;
        this.account.free += units;
        return true;
      case "WRITTEN_OFF":
        return this.remove("writtenOff", units);
      case "SOLD_AT_COUNTER":
        return this.remove("soldAtCounter", units);
      case "SHELVED":
        return (
          units <= this.account.free &&
          (this.isExcused() || !this.hasTaker()) &&
          this.remove("shelved", units)
        );
      case "CLOSED":
        if (this.closing) return false;
        this.closing = line;
        return units === 0 && (reason === "ENDED" || reason === "CALLED_OFF");
      default:
        return false;
    }
  }

  /**
   * @param {Outcome} line
   * @param {number} place
   * @param {Lot} lot
   */
  applyToLot(line, place, lot) {
    const { event, units, at, reason, dueAt } = line;
    const claim = this.claimAt(place);
    const { holds, orderedAt, isPaid } = claim;
    const { free } = this.account;
    const isOrdered = orderedAt !== undefined;
    switch (event) {
      case "ORDERED":
        claim.orderedAt = Date.parse(at);
        return !isOrdered && units === holds;
      case "PAID":
        claim.isPaid = true;
        // A time that cannot be parsed counts as late.
        line.isLate = ![this.deadlineOf(claim), Date.parse(dueAt ?? "")].some(
          (deadline) => Date.parse(at) <= deadline + SKEW,
        );
        return isOrdered && !isPaid && units === holds;
      case "LAPSED":
        return (
          isOrdered &&
          !isPaid &&
          units === holds &&
          Date.parse(at) >= this.deadlineOf(claim) - SKEW &&
          this.give(claim, -units)
        );
      case "CANCELLED":
      case "REFUNDED":
        return isOrdered && units <= holds && this.give(claim, -units);
      case "PASSED_ON":
        return (
          !this.closing &&
          place === this.nextPlace() &&
          !this.isAtLimit(lot) &&
          units === takes(lot, this.item, free) &&
          this.give(claim, units)
        );
      case "PASSED_OVER": {
        const isRight =
          reason === "WINS_MAX"
            ? place === this.nextPlace() && this.isAtLimit(lot) && units === 0
            : reason === "ACCOUNT_DELETED" && !isOrdered && units === holds;
        claim.isPassedOver = true;
        return isRight && this.give(claim, -units);
      }
      case "TAKEN_BACK":
        return (
          awaitsOrder(claim) &&
          ![...this.claims].some(([other, it]) => other > place && awaitsOrder(it)) &&
          (this.closing
            ? units === holds
            : free < 0 && holds - units === takes(lot, this.item, holds + free)) &&
          this.give(claim, -units)
        );
      default:
        return false;
    }
  }

  /**
   * Whether the line that was just applied took bottles from the way that the draw gave them,
   * although their winner may not have chosen that.
   * @param {Outcome} line
   */
  isIntervention({ event, place = 0, by, reason, isLate }) {
    switch (event) {
      case "PAID":
        return !!isLate || reason !== undefined;
      case "LAPSED":
        return (
          !!this.closing &&
          this.deadlineOf(this.claimAt(place)) < Date.parse(this.terms.endsAt) - SKEW &&
          this.hasTaker()
        );
      case "CANCELLED":
        return by !== "CUSTOMER" || reason !== undefined;
      case "PASSED_OVER":
        return reason !== "WINS_MAX";
      case "CLOSED":
        return reason !== "ENDED" || [...this.claims.values()].some(awaitsOrder) || this.hasTaker();
      default:
        return ["REFUNDED", "WRITTEN_OFF", "SOLD_AT_COUNTER"].includes(event);
    }
  }

  /** @returns {Account} */
  finish() {
    const account = { ...this.account };
    for (const { holds, isPaid } of this.claims.values())
      account[isPaid ? "paid" : "unpaid"] += holds;
    return account;
  }

  /**
   * Returns the best place that waits and takes some of the free units, or 0.
   * @param {(lot: Lot) => boolean} among
   */
  nextPlace(among = () => true) {
    const isNext = (/** @type {Lot} */ lot, /** @type {number} */ index) => {
      const claim = this.claims.get(index + 1);
      const waits = !claim || !(isWin(claim) || claim.isPassedOver);
      return waits && takes(lot, this.item, this.account.free) > 0 && among(lot);
    };
    return this.lots.findIndex(isNext) + 1;
  }

  /**
   * Returns the end of the time to pay that the list has promised, in milliseconds.
   * @param {Claim} claim
   */
  deadlineOf({ orderedAt = Infinity }) {
    return orderedAt + 1000 * this.terms.paymentSeconds;
  }

  hasTaker() {
    return this.nextPlace((lot) => !this.isAtLimit(lot)) > 0;
  }

  /** Whether free units may go to the shelf although a lot waits for them. */
  isExcused() {
    return (
      !!this.closing &&
      (this.closing.reason === "CALLED_OFF" ||
        Date.parse(this.closing.at) >= Date.parse(this.terms.endsAt) - SKEW)
    );
  }

  /** @param {Lot} lot */
  isAtLimit(lot) {
    const wins = this.claimsOfLots.get(lot)?.filter(isWin).length ?? 0;
    return wins >= (this.terms.winsMax ?? Infinity);
  }

  /** @param {number} place of a lot that exists */
  claimAt(place) {
    let claim = this.claims.get(place);
    if (!claim) {
      const lot = /** @type {Lot} */ (this.lots[place - 1]);
      claim = { holds: 0 };
      this.claims.set(place, claim);
      this.claimsOfLots.set(lot, [...(this.claimsOfLots.get(lot) ?? []), claim]);
    }
    return claim;
  }

  /**
   * @param {Claim} claim
   * @param {number} units negative if they become free
   */
  give(claim, units) {
    claim.holds += units;
    this.account.free -= units;
    return true;
  }

  /**
   * @param {"writtenOff" | "soldAtCounter" | "shelved"} where
   * @param {number} units
   */
  remove(where, units) {
    this.account[where] += units;
    this.account.free -= units;
    return true;
  }
}
