// @ts-check
/**
 * Checks a ballot from its published files, as `docs/reference/admission-log.md` describes it. This file and
 * its imports are JavaScript, so that `docs/reference/verify-ballot.mjs` runs them without a build.
 */
import { followOutcomes, takes } from "./ballotOutcomes.js";
import { signedClaims } from "./signedClaims.js";

/** @import { Api, BallotView, Sale } from "../../common/api" */
/** @import { Account, Lot, Outcome, Ranking } from "./ballotOutcomes.js" */

/** drand's public chain. If a ballot names it, these values replace those that the shop sends. */
export const QUICKNET = {
  chainHash: "52db9ba70e0cc0f6eaf7803dd07447a1f5477735fd3f661792ba94600c84e971",
  publicKey:
    "83cf0f2896adee7eb8b5f01fcad3912212c437e0073e911fb90022d3e760183c8c4b450b6a0a6c3ac6a5776a2d1064510d1fec758c921cc22b0e17e63aaf4bcb5ed66304de9cf809bd274ca73bab4af5a6e9c76a4bc09e76eae8991ef5ece45a",
  scheme: "bls-unchained-g1-rfc9380",
  genesisTime: 1692803367,
  period: 3,
};

/** The order of the field of BLS12-381. */
const FIELD =
  0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaabn;

/** So many hashes are computed at once. The browser handles input and paints between two batches. */
const BATCH = 2000;

/**
 * @typedef {{ round: number, randomness: string, signature: string }} Signed
 * @typedef {AsyncIterable<string> | Iterable<string>} Pieces The text of a file, in any pieces.
 *
 * @typedef {object} Item A wine in the list. Its `quantity` is what is drawn, after the losses.
 * @property {string} productId
 * @property {number} quantity
 * @property {number} [price]
 * @property {number} perCustomer
 * @property {number} writtenOff
 * @property {number} soldAtCounter
 *
 * @typedef {object} ListEnd The last line of the list, with the terms of the ballot.
 * @property {string} lotteryHash
 * @property {Item[]} items
 * @property {number} [winsMax]
 * @property {{ chainHash: string, round: number }} [beacon]
 * @property {number} minimumBottles
 * @property {number} paymentSeconds
 * @property {string[]} waysToPay
 * @property {string} drawAt
 * @property {string} endsAt
 * @property {string} closedAt
 *
 * @typedef {object} Sighting A list, as this device first saw it.
 * @property {string} listHash
 * @property {number} at in milliseconds of the device's own clock
 *
 * @typedef {object} Evidence
 * @property {Sale & { ballot: BallotView }} sale
 * @property {Sighting} seen
 * @property {string[]} receipts of a lot or of the list
 * @property {() => Promise<string | undefined>} [findReceipt] is called if none of them is of a lot
 * @property {JsonWebKey[]} keys
 * @property {Pieces} list
 * @property {Pieces | undefined} result absent before the draw
 * @property {Pieces | undefined} outcomes optional for the script
 * @property {(text: string) => string | Promise<string>} sha256 returns hexadecimal digits
 *
 * @typedef {"NOT_SIGNED" | "OTHER_SALE" | "LIST_CHANGED" | "OTHER_TERMS" | "NOT_IN_LIST"
 *   | "OTHER_LOTTERY" | "OTHER_BEACON" | "OTHER_RESULT" | "OTHER_OUTCOME"} Fault
 *
 * @typedef {"NO_BEACON" | "OTHER_CHAIN" | "CLOSED_LATE" | "SEEN_LATE"} Doubt Why a draw that was
 *   computed correctly could still have been steered.
 *
 * @typedef {object} Verified
 * @property {true} isRight
 * @property {number} lots
 * @property {number} excluded
 * @property {Item[]} items
 * @property {(Lot & { customer: string }) | undefined} own absent without the receipt of a lot
 * @property {Ranking[] | undefined} rankings absent before the draw
 * @property {{ lines: Outcome[], accounts: Account[], interventions: Outcome[] } | undefined} outcomes
 * @property {Doubt | undefined} doubt
 *
 * @typedef {Verified | { isRight: false, because: Fault, detail: string }} Verdict
 */

class Mismatch extends Error {
  /**
   * @param {Fault} fault
   * @param {string} detail in English
   */
  constructor(fault, detail) {
    super(detail);
    this.fault = fault;
  }
}

/**
 * @param {unknown} holds
 * @param {Fault} fault
 * @param {string} detail
 * @returns {asserts holds}
 */
function demand(holds, fault, detail) {
  if (!holds) throw new Mismatch(fault, detail);
}

/**
 * @param {Evidence} evidence
 * @param {(share: number) => void} report gets the share of the work that is done, from 0 to 1
 * @returns {Promise<Verdict>}
 */
export async function verifyBallot(evidence, report = () => {}) {
  const { sale, seen, result } = evidence;
  const work = (sale.ballot.entries + 1) * (result ? winesOf(sale).length + 1 : 1);
  let processed = 0;
  const advance = (/** @type {number} */ lots) => report(Math.min(1, (processed += lots) / work));
  try {
    const receipts = await readReceipts(evidence);
    const { lots, terms } = await readList(evidence, advance);
    let own;
    for (const claims of receipts) own = await findLot(evidence, claims, lots);
    const drawn = result && (await checkResult(evidence, result, lots, terms, advance));
    return {
      isRight: true,
      lots: lots.length,
      excluded: lots.filter((it) => it.state !== "ENTERED").length,
      items: terms.items,
      own,
      rankings: drawn?.rankings,
      outcomes: drawn && (await checkOutcomes(evidence, drawn.hash, drawn.rankings, terms)),
      doubt: doubtAbout(terms, seen),
    };
  } catch (error) {
    if (!(error instanceof Mismatch)) throw error;
    return { isRight: false, because: error.fault, detail: error.message };
  }
}

/** @param {Sale} sale */
const winesOf = (sale) => sale.items ?? [sale];

/**
 * Checks all receipts, and returns the claims of those that are of a lot.
 * @param {Evidence} evidence
 */
async function readReceipts(evidence) {
  const all = await Promise.all(evidence.receipts.map((it) => readReceipt(evidence, it)));
  const ofLots = all.filter((claims) => !claims.listHash);
  const found = ofLots.length === 0 && (await evidence.findReceipt?.());
  return found ? [await readReceipt(evidence, found)] : ofLots;
}

/**
 * @param {Evidence} evidence
 * @param {string} receipt
 */
async function readReceipt({ sale, seen, keys }, receipt) {
  const claims = await signedClaims(receipt, keys);
  demand(claims, "NOT_SIGNED", "none of the keys has signed the receipt");
  demand(claims.pool === sale.id, "OTHER_SALE", "the receipt is of another sale");
  if (claims.listHash) {
    demand(claims.listHash === seen.listHash, "LIST_CHANGED", "the shop has signed another list");
  } else {
    const hasSameTime = Date.parse(claims.drawAt) === Date.parse(sale.ballot.drawAt);
    const hasSameSecret = claims.lotteryHash === sale.lotteryHash;
    demand(hasSameSecret, "OTHER_LOTTERY", "the receipt names another secret");
    demand(hasSameTime, "OTHER_TERMS", "the receipt has another time than the draw's time");
  }
  return claims;
}

/**
 * @param {Evidence} evidence
 * @param {{ pool: string, sub: string, items?: number[], acceptsFewer?: boolean }} claims
 * @param {Lot[]} lots
 */
async function findLot({ sha256 }, { pool, sub, items, acceptsFewer }, lots) {
  const person = await sha256(`${pool}:${sub}`);
  const lot = lots.find((it) => it.person === person);
  demand(lot, "NOT_IN_LIST", "YOUR LOT IS NOT IN THE LIST, although the shop signed its receipt");
  const isSame = lot.acceptsFewer === acceptsFewer && lot.units.join() === items?.join();
  demand(isSame, "NOT_IN_LIST", "YOUR LOT IS NOT IN THE LIST as its receipt describes it");
  return { ...lot, customer: sub };
}

/**
 * @param {Evidence} evidence
 * @param {(lots: number) => void} advance
 */
async function readList(evidence, advance) {
  const { rows, end, hash } = await readWhole(
    evidence,
    evidence.list,
    "lots",
    "LIST_CHANGED",
    advance,
  );
  const lots = /** @type {Lot[]} */ (rows);
  const terms = /** @type {ListEnd} */ (end);
  demand(
    hash === evidence.seen.listHash,
    "LIST_CHANGED",
    "the list is not the one that was announced",
  );
  const hasEachPersonOnce = lots.every((it, index) => it.person > (lots[index - 1]?.person ?? ""));
  demand(hasEachPersonOnce, "LIST_CHANGED", "the list is not sorted, or has a person twice");
  checkTermsOfDraw(terms, evidence.sale);
  if (hasTermsOfSale(terms)) checkTermsOfSale(terms, lots, evidence.sale);
  return { lots, terms };
}

/**
 * A list may state only the terms of the draw. Its ballot then has no outcomes.
 * @param {object} terms
 * @returns {boolean}
 */
const hasTermsOfSale = (terms) => "paymentSeconds" in terms;

/**
 * @param {boolean} holds
 * @param {string} term
 */
const demandTerm = (holds, term) =>
  demand(holds, "OTHER_TERMS", `the list has other terms than the sale: ${term}`);

/**
 * @param {ListEnd} terms
 * @param {Evidence["sale"]} sale
 */
function checkTermsOfDraw({ items, lotteryHash, winsMax, beacon }, sale) {
  const { ballot } = sale;
  const idsOf = (/** @type {{ productId: string }[]} */ all) =>
    all.map((it) => it.productId).join();
  demand(lotteryHash === sale.lotteryHash, "OTHER_LOTTERY", "the list names another secret");
  demandTerm(idsOf(items) === idsOf(winesOf(sale)), "items");
  demandTerm(winsMax === ballot.winsMax, "winsMax");
  demandTerm(beacon?.chainHash === ballot.beacon?.chainHash, "chainHash");
  demandTerm(beacon?.round === ballot.beacon?.round, "round");
  if (ballot.beacon) {
    // The receipts name the time of the draw, and with it the round.
    const round = pinned(ballot.beacon);
    const delay = timeOf(round) - Date.parse(ballot.drawAt);
    const fits = delay >= 0 && delay <= round.period * 1000;
    demand(fits, "OTHER_TERMS", "the round is not the one of the draw's time");
  }
}

/**
 * The sale may differ from the list only in the entrants' favour. Its quantities are not compared,
 * because the outcomes account for each unit.
 * @param {ListEnd} terms
 * @param {Lot[]} lots
 * @param {Evidence["sale"]} sale
 */
function checkTermsOfSale(terms, lots, sale) {
  const { items, minimumBottles, paymentSeconds, waysToPay, drawAt, endsAt } = terms;
  for (const [item, { price, perCustomer }] of items.entries()) {
    const shown = winesOf(sale)[item];
    demandTerm(price === undefined || price === shown?.price, "price");
    demandTerm(perCustomer === shown?.perCustomer, "perCustomer");
    const isWithin = lots.every((it) => (it.units[item] ?? 0) <= perCustomer);
    demand(isWithin, "OTHER_TERMS", "a lot asks for more than the limit for each customer");
  }
  demandTerm(minimumBottles === (sale.minimumBottles ?? 0), "minimumBottles");
  demandTerm(paymentSeconds <= secondsOf(sale.paymentWindow ?? ""), "paymentSeconds");
  const open = sale.paymentMethods
    ?.filter((it) => it.groupIds.length === 0)
    .map((it) => String(it.method));
  demandTerm(
    waysToPay.every((it) => open?.includes(it)),
    "waysToPay",
  );
  demandTerm(Date.parse(drawAt) === Date.parse(sale.ballot.drawAt), "drawAt");
  // The outcomes show whether a ballot that was closed early has left a lot waiting.
  demandTerm(sale.status === "CLOSED" || Date.parse(endsAt) <= Date.parse(sale.endsAt), "endsAt");
}

/** @param {string} duration as in `PT1H30M` */
function secondsOf(duration) {
  const part = (/** @type {string} */ unit) => Number(duration.match(`([\\d.]+)${unit}`)?.[1] ?? 0);
  return part("H") * 3_600 + part("M") * 60 + part("S");
}

/**
 * Reads a file whose last line counts the others.
 * @param {Evidence} evidence
 * @param {Pieces} file
 * @param {"lots" | "wins"} counted
 * @param {Fault} fault
 * @param {(lines: number) => void} [advance]
 */
async function readWhole(evidence, file, counted, fault, advance) {
  const { id } = evidence.sale;
  const start = await evidence.sha256(id);
  const { rows, hash } = await readChained(evidence, file, start, counted, fault, advance);
  const end = rows.pop();
  demand(end?.pool === id && end[counted] === rows.length, fault, `the ${counted} are incomplete`);
  return { rows, end, hash };
}

/**
 * Reads a file in which each line has the hash of the line before it.
 * @param {Evidence} evidence
 * @param {Pieces} file
 * @param {string} hash that the first line has to have
 * @param {string} name of the lines
 * @param {Fault} fault
 * @param {(lines: number) => void} [advance]
 */
async function readChained({ sha256 }, file, hash, name, fault, advance) {
  const rows = [];
  for await (const lines of linesOf(file)) {
    const hashes = await Promise.all(lines.map((it) => sha256(it)));
    for (const [index, line] of lines.entries()) {
      const { previous, ...row } = parse(line);
      demand(
        previous === hash,
        fault,
        `the ${name} were changed at or before line ${rows.length + 1}`,
      );
      rows.push(row);
      hash = hashes[index] ?? "";
    }
    advance?.(lines.length);
  }
  return { rows, hash };
}

/**
 * A line that is not JSON has no fields, and so breaks the chain.
 * @param {string} line
 */
function parse(line) {
  try {
    return { ...JSON.parse(line) };
  } catch {
    return {};
  }
}

/** @param {Pieces} file */
async function* linesOf(file) {
  let rest = "";
  for await (const piece of file) {
    const lines = (rest + piece).split("\n");
    rest = lines.pop() ?? "";
    yield* batchesOf(lines);
  }
  if (rest) yield [rest];
}

/**
 * @template T
 * @param {T[]} all
 */
async function* batchesOf(all) {
  for (let from = 0; from < all.length; from += BATCH) {
    yield all.slice(from, from + BATCH);
    await nextTask();
  }
}

/** A timer would not do, because browsers delay it in a hidden tab. */
function nextTask() {
  const { port1, port2 } = new MessageChannel();
  port2.postMessage(null);
  return new Promise((resolve) => (port1.onmessage = resolve)).then(() => port1.close());
}

/**
 * Repeats the draw, and compares it with the result.
 * @param {Evidence} evidence
 * @param {Pieces} result
 * @param {Lot[]} lots
 * @param {ListEnd} terms
 * @param {(lots: number) => void} advance
 */
async function checkResult(evidence, result, lots, terms, advance) {
  const { rows, end, hash } = await readWhole(evidence, result, "wins", "OTHER_RESULT");
  const rankings = await draw(evidence, lots, terms, await seedOf(evidence, end), advance);
  const computed = rankings.flatMap(({ productId, lots, won }) =>
    [...won].map(([place, units]) => [productId, place, lots[place - 1]?.person, units]),
  );
  const published = rows.map((it) => [it.productId, it.place, it.person, it.units]);
  const isSame = JSON.stringify(published) === JSON.stringify(computed);
  demand(isSame, "OTHER_RESULT", "the winners are not those of the draw");
  return { rankings, hash };
}

/**
 * Checks the secret and the beacon's round, and returns the text with which all scores begin.
 * @param {Evidence} evidence
 * @param {{ listHash: string, lotterySecret: string, beacon?: Signed }} end of the result
 */
async function seedOf({ sale, seen, sha256 }, { listHash, lotterySecret, beacon }) {
  demand(listHash === seen.listHash, "LIST_CHANGED", "the result belongs to another list");
  const isAnnounced = (await sha256(lotterySecret)) === sale.lotteryHash;
  demand(isAnnounced, "OTHER_LOTTERY", "the secret is not the announced one");
  if (!sale.ballot.beacon) return `${lotterySecret}:`;
  demand(beacon, "OTHER_BEACON", "the result has no round of the beacon");
  const isValid = await isRound(beacon, pinned(sale.ballot.beacon));
  demand(isValid, "OTHER_BEACON", "the signature of the beacon's round is not valid");
  return `${lotterySecret}:${beacon.randomness}`;
}

/**
 * @param {Signed} signed
 * @param {Api["Round"]} named
 */
async function isRound(signed, { publicKey, scheme, round }) {
  // The scores hash the randomness as text, so a round must have only one spelling.
  if (!/^[0-9a-f]{64}:[0-9a-f]{96}$/.test(`${signed.randomness}:${signed.signature}`)) return false;
  if (BigInt.asUintN(381, BigInt(`0x${signed.signature}`)) >= FIELD) return false;
  const { fetchBeacon } = await import("drand-client");
  // drand-client 1.4.2 verifies only what it fetches, so this client returns the given round.
  const client = /** @type {import("drand-client").ChainClient} */ ({
    options: { disableBeaconVerification: false },
    get: async (_) => signed,
    chain: () => ({ info: async () => ({ public_key: publicKey, schemeID: scheme }) }),
  });
  return fetchBeacon(client, round).then(
    () => true,
    () => false,
  );
}

/**
 * @param {Evidence} evidence
 * @param {Lot[]} lots
 * @param {ListEnd} terms
 * @param {string} seed
 * @param {(lots: number) => void} advance
 */
async function draw(evidence, lots, { items, winsMax = Infinity }, seed, advance) {
  /** @type {Ranking[]} */
  const rankings = [];
  /** @type {Map<Lot, number>} */
  const winsOf = new Map();
  for (const [item, { productId, quantity }] of items.entries()) {
    const ranked = await rank(evidence, lots, item, `${seed}:${productId}`, advance);
    const won = new Map();
    let free = quantity;
    for (const [index, lot] of ranked.entries()) {
      const earlier = winsOf.get(lot) ?? 0;
      const units = earlier < winsMax ? takes(lot, item, free) : 0;
      if (units === 0) continue;
      won.set(index + 1, units);
      winsOf.set(lot, earlier + 1);
      free -= units;
    }
    rankings.push({ productId, quantity, lots: ranked, won });
  }
  return rankings;
}

/**
 * Returns the lots that request an item, in the order of their places.
 * @param {Evidence} evidence
 * @param {Lot[]} lots
 * @param {number} item
 * @param {string} prefix
 * @param {(lots: number) => void} advance
 */
async function rank({ sha256 }, lots, item, prefix, advance) {
  const scored = [];
  for await (const batch of batchesOf(lots)) {
    const entrants = batch.filter((it) => it.state === "ENTERED" && (it.units[item] ?? 0) > 0);
    const scores = await Promise.all(entrants.map((it) => sha256(`${prefix}:${it.person}`)));
    scored.push(...entrants.map((lot, index) => ({ lot, score: scores[index] ?? "" })));
    advance(batch.length);
  }
  return scored.sort((a, b) => (a.score < b.score ? -1 : 1)).map((it) => it.lot);
}

/**
 * @param {Evidence} evidence
 * @param {string} resultHash
 * @param {Ranking[]} rankings
 * @param {ListEnd} terms
 */
async function checkOutcomes(evidence, resultHash, rankings, terms) {
  if (!evidence.outcomes || !hasTermsOfSale(terms)) return undefined;
  const { rows } = await readChained(
    evidence,
    evidence.outcomes,
    resultHash,
    "outcomes",
    "OTHER_OUTCOME",
  );
  const lines = /** @type {Outcome[]} */ (rows);
  const followed = followOutcomes(lines, rankings, terms);
  if ("wrongLine" in followed) {
    const line = JSON.stringify(lines[followed.wrongLine - 1]);
    throw new Mismatch(
      "OTHER_OUTCOME",
      `line ${followed.wrongLine} of the outcomes breaks the rules: ${line}`,
    );
  }
  return { lines, ...followed };
}

/** @param {Api["Round"]} round */
const pinned = (round) =>
  round.chainHash === QUICKNET.chainHash ? { ...round, ...QUICKNET } : round;

/**
 * Returns when a round becomes public, in milliseconds since 1970.
 * @param {Api["Round"]} round
 */
export const timeOf = ({ genesisTime, period, round }) =>
  (genesisTime + (round - 1) * period) * 1000;

/**
 * @param {{ beacon?: ListEnd["beacon"], closedAt: string }} list
 * @param {Sighting} seen
 * @returns {Doubt | undefined}
 */
export function doubtAbout({ beacon, closedAt }, seen) {
  if (!beacon) return "NO_BEACON";
  if (beacon.chainHash !== QUICKNET.chainHash) return "OTHER_CHAIN";
  const publicAt = timeOf({ ...QUICKNET, round: beacon.round });
  if (Date.parse(closedAt) >= publicAt) return "CLOSED_LATE";
  return seen.at < publicAt ? undefined : "SEEN_LATE";
}
