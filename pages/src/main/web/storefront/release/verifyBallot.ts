/** Checks a ballot from its published files, as `docs/admission-log.md` describes it. */
import type { Api } from "../../common/api";
import { sha256 } from "../../common/sha256";
import { signedClaims } from "./verifyPlace";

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

type Lot = { person: string; units: number[]; acceptsFewer: boolean; state: string };
type Win = { productId: string; place: number; person: string; units: number };
type Signed = { round: number; randomness: string; signature: string };

type ListEnd = {
  lots: number;
  lotteryHash: string;
  items: { productId: string; quantity: number }[];
  winsMax?: number;
  beacon?: { chainHash: string; round: number };
  closedAt: string;
};

type ResultEnd = { wins: number; listHash: string; lotterySecret: string; beacon?: Signed };

/** The hash of a list, and when this device first saw it, in milliseconds of its own clock. */
export type Sighting = { listHash: string; at: number };

type Evidence = {
  id: string;
  ballot: Api["BallotView"];
  /** The ids of the wines, in the offer's order. */
  wines: string[];
  lotteryHash: string | undefined;
  seen: Sighting;
  /** Without a receipt, only the list and the draw are checked. */
  receipt: string | undefined;
  keys: JsonWebKey[];
  /** The files, in pieces of any size. There is no result before the draw. */
  list: AsyncIterable<string>;
  result: AsyncIterable<string> | undefined;
};

type Fault =
  | "NOT_SIGNED"
  | "OTHER_EVENT"
  | "LIST_CHANGED"
  | "OTHER_TERMS"
  | "NOT_IN_LIST"
  | "OTHER_LOTTERY"
  | "OTHER_BEACON"
  | "OTHER_RESULT";

/** Why a draw that was computed correctly could still have been steered. */
type Doubt = "NO_BEACON" | "OTHER_CHAIN" | "CLOSED_LATE" | "SEEN_LATE";

type Place = { productId: string; place: number; of: number; units: number };

export type Verdict =
  | { isRight: false; because: Fault }
  | {
      isRight: true;
      lots: number;
      excluded: number;
      own: Lot | undefined;
      /** The places of the entrant's lot, with the units that it wins; absent before the draw. */
      places: Place[] | undefined;
      doubt: Doubt | undefined;
    };

class Mismatch extends Error {
  constructor(readonly fault: Fault) {
    super(fault);
  }
}

function demand(holds: unknown, fault: Fault): asserts holds {
  if (!holds) throw new Mismatch(fault);
}

/** @param report gets the share of the work that is done, from 0 to 1 */
export async function verifyBallot(
  evidence: Evidence,
  report: (share: number) => void,
): Promise<Verdict> {
  const { id, ballot, wines, seen, result } = evidence;
  const work = (ballot.entries + 1) * (result ? wines.length + 1 : 1);
  let done = 0;
  const advance = (lots: number) => report(Math.min(1, (done += lots) / work));
  try {
    const claims = await readReceipt(evidence);
    const { rows: lots, end } = await readList(evidence, advance);
    const own = claims && (await findLot(claims, lots));
    let places: Place[] | undefined;
    if (result) {
      const published = await readChained<Win, ResultEnd>(id, result, "OTHER_RESULT");
      const drawn = await draw(lots, end, await seedOf(published.end, evidence), own, advance);
      demand(published.end.wins === drawn.wins.length, "OTHER_RESULT");
      demand(describe(published.rows) === describe(drawn.wins), "OTHER_RESULT");
      places = drawn.places;
    }
    const excluded = lots.filter((it) => it.state !== "ENTERED").length;
    const doubt = doubtAbout(end, seen);
    return { isRight: true, lots: lots.length, excluded, own, places, doubt };
  } catch (error) {
    if (error instanceof Mismatch) return { isRight: false, because: error.fault };
    throw error;
  }
}

async function readReceipt({ id, ballot, lotteryHash, receipt, keys }: Evidence) {
  if (!receipt) return undefined;
  const claims = await signedClaims(receipt, keys);
  demand(claims, "NOT_SIGNED");
  demand(claims.pool === id, "OTHER_EVENT");
  demand(claims.lotteryHash === lotteryHash, "OTHER_LOTTERY");
  demand(Date.parse(claims.drawAt ?? "") === Date.parse(ballot.drawAt), "OTHER_TERMS");
  return claims;
}

async function findLot(
  claims: { pool: string; sub: string; items?: number[]; acceptsFewer?: boolean },
  lots: Lot[],
) {
  const person = await sha256(`${claims.pool}:${claims.sub}`);
  const lot = lots.find((it) => it.person === person);
  demand(lot && lot.acceptsFewer === claims.acceptsFewer, "NOT_IN_LIST");
  demand(lot.units.join() === claims.items?.join(), "NOT_IN_LIST");
  return lot;
}

async function readList(
  { id, ballot, wines, lotteryHash, seen, list }: Evidence,
  advance: (lots: number) => void,
) {
  const { rows, end, hash } = await readChained<Lot, ListEnd>(id, list, "LIST_CHANGED", advance);
  demand(hash === seen.listHash && end.lots === rows.length, "LIST_CHANGED");
  const hasEachPersonOnce = rows.every((it, index) => it.person > (rows[index - 1]?.person ?? ""));
  demand(hasEachPersonOnce, "LIST_CHANGED");
  demand(end.lotteryHash === lotteryHash, "OTHER_LOTTERY");
  demand(end.items.map((it) => it.productId).join() === wines.join(), "OTHER_TERMS");
  demand(end.winsMax === ballot.winsMax, "OTHER_TERMS");
  demand(end.beacon?.chainHash === ballot.beacon?.chainHash, "OTHER_TERMS");
  demand(end.beacon?.round === ballot.beacon?.round, "OTHER_TERMS");
  if (ballot.beacon) {
    // The receipts name the time of the draw, and with it the round.
    const round = pinned(ballot.beacon);
    const delay = timeOf(round) - Date.parse(ballot.drawAt);
    demand(delay >= 0 && delay <= round.period * 1000, "OTHER_TERMS");
  }
  return { rows, end };
}

/** Reads a file in which each line has the hash of the line before it. */
async function readChained<Row, End>(
  id: string,
  file: AsyncIterable<string>,
  fault: Fault,
  advance?: (lines: number) => void,
) {
  const rows: unknown[] = [];
  let hash = await sha256(id);
  for await (const lines of linesOf(file)) {
    const hashes = await Promise.all(lines.map(sha256));
    for (const [index, line] of lines.entries()) {
      const { previous, ...row } = parse(line, fault);
      demand(previous === hash, fault);
      rows.push(row);
      hash = hashes[index]!;
    }
    advance?.(lines.length);
  }
  const end = rows.pop() as (End & { pool?: string }) | undefined;
  demand(end?.pool === id, fault);
  return { rows: rows as Row[], end, hash };
}

function parse(line: string, fault: Fault): { previous?: string } {
  try {
    return { ...JSON.parse(line) };
  } catch {
    throw new Mismatch(fault);
  }
}

async function* linesOf(file: AsyncIterable<string>) {
  let rest = "";
  for await (const piece of file) {
    const lines = (rest + piece).split("\n");
    rest = lines.pop()!;
    yield* batchesOf(lines);
  }
  if (rest) yield [rest];
}

async function* batchesOf<T>(all: T[]) {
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

/** Checks the secret and the beacon's round, and returns the text with which all scores begin. */
async function seedOf(end: ResultEnd, { ballot, lotteryHash, seen }: Evidence) {
  demand(end.listHash === seen.listHash, "LIST_CHANGED");
  demand((await sha256(end.lotterySecret)) === lotteryHash, "OTHER_LOTTERY");
  if (!ballot.beacon) return `${end.lotterySecret}:`;
  demand(end.beacon && (await isRound(end.beacon, pinned(ballot.beacon))), "OTHER_BEACON");
  return `${end.lotterySecret}:${end.beacon.randomness}`;
}

async function isRound(signed: Signed, { publicKey, scheme, round }: Api["Round"]) {
  // The scores hash the randomness as text, so a round must have only one spelling.
  if (!/^[0-9a-f]{64}:[0-9a-f]{96}$/.test(`${signed.randomness}:${signed.signature}`)) return false;
  if (BigInt.asUintN(381, BigInt(`0x${signed.signature}`)) >= FIELD) return false;
  const { fetchBeacon } = await import("../../../../../vendor/drand-client/index.mjs");
  // drand-client verifies only what it fetches, so it gets a client that returns the given round.
  const client = {
    options: { disableBeaconVerification: false },
    get: async () => signed,
    chain: () => ({ info: async () => ({ public_key: publicKey, schemeID: scheme }) }),
  };
  return fetchBeacon(client, round).then(
    () => true,
    () => false,
  );
}

async function draw(
  lots: Lot[],
  { items, winsMax = Infinity }: ListEnd,
  seed: string,
  own: Lot | undefined,
  advance: (lots: number) => void,
) {
  const wins: Win[] = [];
  const places: Place[] = [];
  const winsOf = new Map<Lot, number>();
  for (const [item, { productId, quantity }] of items.entries()) {
    const ranked = await rank(lots, item, `${seed}:${productId}`, advance);
    let free = quantity;
    for (const [index, { lot }] of ranked.entries()) {
      const asked = lot.units[item]!;
      const earlier = winsOf.get(lot) ?? 0;
      const isServed = earlier < winsMax && (asked <= free || lot.acceptsFewer);
      const units = isServed ? Math.min(asked, free) : 0;
      if (lot === own) places.push({ productId, place: index + 1, of: ranked.length, units });
      if (units === 0) continue;
      wins.push({ productId, place: index + 1, person: lot.person, units });
      winsOf.set(lot, earlier + 1);
      free -= units;
    }
  }
  return { wins, places };
}

/** Returns the lots that ask for an item, in the order of their places. */
async function rank(lots: Lot[], item: number, prefix: string, advance: (lots: number) => void) {
  const scored: { lot: Lot; score: string }[] = [];
  for await (const batch of batchesOf(lots)) {
    const asking = batch.filter((it) => it.state === "ENTERED" && it.units[item]! > 0);
    const scores = await Promise.all(asking.map((it) => sha256(`${prefix}:${it.person}`)));
    scored.push(...asking.map((lot, index) => ({ lot, score: scores[index]! })));
    advance(batch.length);
  }
  return scored.sort((a, b) => (a.score < b.score ? -1 : 1));
}

const describe = (wins: Win[]) =>
  JSON.stringify(wins.map((it) => [it.productId, it.place, it.person, it.units]));

const pinned = (round: Api["Round"]) =>
  round.chainHash === QUICKNET.chainHash ? { ...round, ...QUICKNET } : round;

const timeOf = ({ genesisTime, period, round }: Api["Round"]) =>
  (genesisTime + (round - 1) * period) * 1000;

export function doubtAbout(
  { beacon, closedAt }: { beacon?: ListEnd["beacon"]; closedAt: string },
  seen: Sighting,
): Doubt | undefined {
  if (!beacon) return "NO_BEACON";
  if (beacon.chainHash !== QUICKNET.chainHash) return "OTHER_CHAIN";
  const publicAt = timeOf({ ...QUICKNET, round: beacon.round });
  if (Date.parse(closedAt) >= publicAt) return "CLOSED_LATE";
  return seen.at < publicAt ? undefined : "SEEN_LATE";
}
