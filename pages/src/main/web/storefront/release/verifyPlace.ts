import { sha256 } from "../../common/sha256";

/** A line of the published log, described in `docs/admission-log.md`. */
export type Admission = {
  number: number;
  person: string;
  units: number;
  arrivedAt: string;
  admittedAt: string;
  previous: string;
};

type End = { admitted: number; lotteryHash?: string; lotterySecret?: string; previous: string };

type Claims = Omit<Admission, "person" | "previous"> & {
  pool: string;
  sub: string;
  lotteryHash?: string;
};

export type Verdict =
  | {
      isRight: false;
      because: "LOG_CHANGED" | "NOT_SIGNED" | "OTHER_EVENT" | "NOT_IN_LOG" | "OTHER_LOTTERY";
    }
  | { isRight: true; mine: Admission; neighbours: Admission[]; admitted: number };

const encoder = new TextEncoder();

const decode = (base64url: string) =>
  Uint8Array.from(atob(base64url.replace(/-/g, "+").replace(/_/g, "/")), (letter) =>
    letter.charCodeAt(0),
  );

const parse = (part: string) => JSON.parse(new TextDecoder().decode(decode(part)));

/** Whether the receipt (a JWS, ES256) is signed by the shop. */
async function isSigned([header = "", claims = "", signature = ""]: string[], keys: JsonWebKey[]) {
  const { kid } = parse(header) as { kid: string };
  const key = keys.find((key) => (key as { kid?: string }).kid === kid);
  if (!key) return false;
  const curve = { name: "ECDSA", namedCurve: "P-256" };
  const { kty, crv, x, y } = key;
  const imported = await crypto.subtle.importKey(
    "jwk",
    { kty, crv, x, y } as JsonWebKey,
    curve,
    false,
    ["verify"],
  );
  const signed = encoder.encode(`${header}.${claims}`);
  return crypto.subtle.verify(
    { name: "ECDSA", hash: "SHA-256" },
    imported,
    decode(signature),
    signed,
  );
}

/** Whether each line has the hash of the line before it, and none is missing. */
async function isWhole(lines: string[], event: string) {
  let previous = await sha256(event);
  for (const line of lines) {
    if ((JSON.parse(line) as Admission | End).previous !== previous) return false;
    previous = await sha256(line);
  }
  return (JSON.parse(lines.at(-1)!) as End).admitted === lines.length - 1;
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
 * that the lottery gave them.
 */
async function isInOrder(admissions: Admission[], secret: string | undefined) {
  let last = { number: 0, rank: "" };
  for (const { number, arrivedAt, person } of admissions) {
    const rank = sortable(arrivedAt) + (secret ? await sha256(`${secret}:${person}`) : person);
    if (number <= last.number || rank <= last.rank) return false;
    last = { number, rank };
  }
  return true;
}

/** Checks a receipt against the admission log of a sale event.
 * @param announced the hash of the lottery's secret that the event has shown */
export async function verifyPlace(
  event: string,
  receipt: string,
  log: string,
  keys: JsonWebKey[],
  announced: string | undefined,
): Promise<Verdict> {
  const parts = receipt.trim().split(".");
  const isReceipt = parts.length === 3 && (await isSigned(parts, keys).catch(() => false));
  if (!isReceipt) return { isRight: false, because: "NOT_SIGNED" };
  const claims = parse(parts[1]!) as Claims;
  if (claims.pool !== event) return { isRight: false, because: "OTHER_EVENT" };

  const lines = log.trimEnd().split("\n");
  const admissions = lines.slice(0, -1).map((line) => JSON.parse(line) as Admission);
  const { lotteryHash, lotterySecret } = JSON.parse(lines.at(-1)!) as End;
  if (!(await isWhole(lines, event)) || !(await isInOrder(admissions, lotterySecret))) {
    return { isRight: false, because: "LOG_CHANGED" };
  }
  const revealed = lotterySecret && (await sha256(lotterySecret));
  if ([lotteryHash, claims.lotteryHash, announced].some((hash) => hash !== revealed)) {
    return { isRight: false, because: "OTHER_LOTTERY" };
  }
  const place = admissions.findIndex(({ number }) => number === claims.number);
  const mine = admissions[place];
  const person = await sha256(`${event}:${claims.sub}`);
  const compared = ["units", "arrivedAt", "admittedAt"] as const;
  if (!mine || mine.person !== person || compared.some((claim) => mine[claim] !== claims[claim])) {
    return { isRight: false, because: "NOT_IN_LOG" };
  }
  return {
    isRight: true,
    mine,
    neighbours: admissions.slice(Math.max(0, place - 1), place + 2),
    admitted: admissions.length,
  };
}
