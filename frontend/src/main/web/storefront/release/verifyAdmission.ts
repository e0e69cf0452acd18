import { sha256 } from "../../common/sha256";
import { signedClaims } from "./signedClaims";

/** A line of the published log, described in `docs/reference/admission-log.md`. */
type Admission = {
  number: number;
  person: string;
  units: number;
  /** The units of each wine; absent if all are of the first. */
  items?: number[];
  arrivedAt: string;
  admittedAt: string;
  previous: string;
};

/** A line of the published list of lots. */
type Lot = {
  person: string;
  drawAt: string;
  units: number;
  items?: number[];
  acceptsFewer?: boolean;
  state: "DRAWN" | "LEFT" | "UNDRAWN";
};

type End = {
  admitted?: number;
  lots?: number;
  lotteryHash: string;
  lotterySecret: string;
  previous: string;
};

/** The receipt of a lot has `drawAt` instead of a number and the times of an admission. */
type Claims = Partial<Admission> & {
  units: number;
  drawAt?: string;
  acceptsFewer?: boolean;
  pool: string;
  sub: string;
  lotteryHash: string;
};

export type Verdict =
  | {
      isRight: false;
      because:
        | "LOG_CHANGED"
        | "NOT_SIGNED"
        | "OTHER_SALE"
        | "NOT_IN_LOG"
        | "LOT_MISSING"
        | "LOT_WITHDRAWN"
        | "OTHER_LOTTERY"
        | "PASSED_OVER";
    }
  | { isRight: true; lot: Lot; rank: number; of: number }
  | { isRight: true; ownAdmission: Admission; neighbours: Admission[]; admitted: number };

type Units = Pick<Admission, "units" | "items">;
const unitsOf = ({ units, items }: Units) => items ?? [units];
const hasSameUnits = (one: Units, other: Units) => unitsOf(one).join() === unitsOf(other).join();

/** Whether each line has the hash of the line before it, and none is missing. */
async function isWhole(lines: string[], sale: string, count: "admitted" | "lots") {
  let previous = await sha256(sale);
  for (const line of lines) {
    if ((JSON.parse(line) as Admission | End).previous !== previous) return false;
    previous = await sha256(line);
  }
  return (JSON.parse(lines.at(-1)!) as End)[count] === lines.length - 1;
}

/**
 * Converts an instant to a string that sorts chronologically. A `Date` would lose the microseconds.
 */
function sortable(instant: string) {
  const [seconds, fraction = ""] = instant.replace("Z", "").split(".");
  return `${seconds}.${fraction.padEnd(9, "0")}`;
}

/**
 * Whether the admissions are in the order of arrival, and those with the same time in the order
 * that the lottery gave them. Each wine has its own waitlist, so this holds among the admissions of
 * each wine, and among all that did not wait.
 */
async function isInOrder(admissions: Omit<Admission, "previous">[], secret: string) {
  let lastNumber = 0;
  const lastRanks = new Map<number | "at once", string>();
  for (const admission of admissions) {
    const { number, arrivedAt, admittedAt, person } = admission;
    const rank = sortable(arrivedAt) + (await sha256(`${secret}:${person}`));
    const wines = unitsOf(admission).flatMap((units, wine) => (units ? [wine] : []));
    for (const group of arrivedAt === admittedAt ? [...wines, "at once" as const] : wines) {
      if (rank <= (lastRanks.get(group) ?? "")) return false;
      lastRanks.set(group, rank);
    }
    if (number <= lastNumber) return false;
    lastNumber = number;
  }
  return true;
}

/** Checks that a lot is in the list of lots, and that no worse lot got its units in the draw. */
async function verifyLot(
  claims: Claims,
  list: string,
  admissions: Admission[],
  secret: string,
): Promise<Verdict> {
  const { pool, sub, drawAt, acceptsFewer } = claims;
  const lines = list.trimEnd().split("\n");
  const lots = lines.slice(0, -1).map((line) => JSON.parse(line) as Lot);
  const numbered = lots.map((it, index) => ({
    ...it,
    number: index + 1,
    arrivedAt: it.drawAt,
    admittedAt: it.drawAt,
  }));
  if (!(await isWhole(lines, pool, "lots")) || !(await isInOrder(numbered, secret))) {
    return { isRight: false, because: "LOG_CHANGED" };
  }
  const person = await sha256(`${pool}:${sub}`);
  const lot = lots.find((it) => it.person === person && it.drawAt === drawAt);
  // A customer who leaves and enters again for another quantity has only the later lot in the list.
  if (!lot || !hasSameUnits(lot, claims) || lot.acceptsFewer !== acceptsFewer) {
    return { isRight: false, because: "LOT_MISSING" };
  }
  if (lot.state === "LEFT") return { isRight: false, because: "LOT_WITHDRAWN" };

  const draw = lots.filter((it) => it.drawAt === drawAt && it.state !== "LEFT");
  const rank = draw.indexOf(lot) + 1;
  // A release can close in the middle of its draw, but the draw skips no lot.
  if (lot.state !== "DRAWN" && draw.slice(rank).some((it) => it.state === "DRAWN")) {
    return { isRight: false, because: "LOT_MISSING" };
  }
  const ahead = new Set(draw.slice(0, rank).map((it) => it.person));
  const worse = admissions.filter((it) => it.admittedAt === drawAt && !ahead.has(it.person));
  const wentToWorse = unitsOf(claims).flatMap((units, wine) =>
    units ? [worse.some((it) => (unitsOf(it)[wine] ?? 0) >= units)] : [],
  );
  // One missing wine explains why a lot for all or nothing has lost.
  const isPassedOver =
    lot.state === "DRAWN" &&
    !admissions.some((it) => it.person === person) &&
    (acceptsFewer ? wentToWorse.some(Boolean) : wentToWorse.every(Boolean));
  return isPassedOver
    ? { isRight: false, because: "PASSED_OVER" }
    : { isRight: true, lot, rank, of: draw.length };
}

/** Checks the receipt of an admission or of a lot against the published logs of a sale.
 * @param announced the hash of the lottery's secret that the sale has shown */
export async function verifyAdmission(
  sale: string,
  receipt: string,
  log: string,
  keys: JsonWebKey[],
  announced: string | undefined,
  loadLots: () => Promise<string>,
): Promise<Verdict> {
  const claims: Claims | undefined = await signedClaims(receipt, keys);
  if (!claims) return { isRight: false, because: "NOT_SIGNED" };
  if (claims.pool !== sale) return { isRight: false, because: "OTHER_SALE" };

  const lines = log.trimEnd().split("\n");
  const admissions = lines.slice(0, -1).map((line) => JSON.parse(line) as Admission);
  const { lotteryHash, lotterySecret } = JSON.parse(lines.at(-1)!) as End;
  if (!(await isWhole(lines, sale, "admitted")) || !(await isInOrder(admissions, lotterySecret))) {
    return { isRight: false, because: "LOG_CHANGED" };
  }
  const revealed = await sha256(lotterySecret);
  if ([lotteryHash, claims.lotteryHash, announced].some((hash) => hash !== revealed)) {
    return { isRight: false, because: "OTHER_LOTTERY" };
  }
  if (claims.drawAt) return verifyLot(claims, await loadLots(), admissions, lotterySecret);
  const place = admissions.findIndex(({ number }) => number === claims.number);
  const ownAdmission = admissions[place];
  const person = await sha256(`${sale}:${claims.sub}`);
  const compared = ["units", "arrivedAt", "admittedAt"] as const;
  if (
    !ownAdmission ||
    ownAdmission.person !== person ||
    !hasSameUnits(ownAdmission, claims) ||
    compared.some((claim) => ownAdmission[claim] !== claims[claim])
  ) {
    return { isRight: false, because: "NOT_IN_LOG" };
  }
  return {
    isRight: true,
    ownAdmission,
    neighbours: admissions.slice(Math.max(0, place - 1), place + 2),
    admitted: admissions.length,
  };
}
