/** Makes the files of a ballot, as an honest shop or a dishonest one would publish them. */
/// <reference types="node" />
import { createHash, generateKeyPairSync, sign } from "node:crypto";
import type { BallotView, Sale } from "../../main/web/common/api";
import { QUICKNET } from "../../main/web/storefront/release/verifyBallot";

export const sha256 = (bytes: string | Uint8Array) =>
  createHash("sha256").update(bytes).digest("hex");

const roundOf = (chain: typeof QUICKNET, round: number, signature: string) => ({
  named: { ...chain, round },
  signed: { round, signature, randomness: sha256(Buffer.from(signature, "hex")) },
});

/** drand has published this round. */
export const REAL = roundOf(
  QUICKNET,
  1000,
  "b44679b9a59af2ec876b1a6b1ad52ea9b1615fc3982b19576350f93447cb1125e342b73a8dd2bacbe47e4b6b63ed5e39",
);

/** The local mall's simulator has signed this round. */
export const SIMULATED = roundOf(
  {
    ...QUICKNET,
    chainHash: "7f0cd9617fb6f96a6ae4a31be9423b6745eaf151a5de1df2d72b76b323efd237",
    publicKey:
      "91a8b727f3a9fdeb9f8bc45d2df8a79a4d67d3a4d38571a0c5a6ca1f1a637eacc4b7930848c4d83396f953bfec70aa0305da02a18882dd450d698b58d3250cd687b014720098fae294396546c5e5f5c0e62c47a6937661ae1e512ae2743d96a5",
  },
  777,
  "8f93f86a57568aac12e0e42eaeec846474dcffc0afd538a180096c70a4845925243408d59b7a0b9b94f578fce5a6e306",
);

export const END = "2024-02-01T00:00:00Z";

const pool = "ballot";
const lotteryHash = sha256("secret");
const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });

export const keys = [{ ...publicKey.export({ format: "jwk" }), kid: "shop" }];

export function receiptOf(claims: object) {
  const text = [{ kid: "shop" }, claims]
    .map((it) => Buffer.from(JSON.stringify(it)).toString("base64url"))
    .join(".");
  const signature = sign("sha256", Buffer.from(text), {
    key: privateKey,
    dsaEncoding: "ieee-p1363",
  });
  return `${text}.${signature.toString("base64url")}`;
}

function chained(rows: object[], hash = sha256(pool)) {
  const lines = rows.map((row) => {
    const line = JSON.stringify({ ...row, previous: hash });
    hash = sha256(line);
    return `${line}\n`;
  });
  return { text: lines.join(""), hash };
}

/** The fixtures have only the fields that the verifiers read. */
type BallotSale = Sale & { ballot: BallotView; items: NonNullable<Sale["items"]> };
type Lot = { person: string; units: number[]; acceptsFewer: boolean; state: string };
export type Win = { productId: string; place: number; person: string; units: number };
export type Outcome = [
  event: string,
  wine: "red" | "white",
  role: number | null,
  units: number,
  more?: object,
];
export type Published = ReturnType<typeof publish>;

/** How the shop deviates from an honest ballot. */
export type Deviations = {
  round?: Partial<typeof REAL>;
  secret?: string;
  changeLots?: (lots: Lot[]) => Lot[];
  changeWins?: (wins: Win[]) => Win[];
  listEnd?: object;
  terms?: object;
  claims?: object;
  shown?: object;
  outcomes?: Outcome[];
};

/**
 * Five customers get their roles in the order of their scores for three bottles of red wine. The
 * first is excluded, the second wins two, the third declines a single bottle, and the fourth takes
 * it. One win is the limit, so only the fifth gets white wine. The receipt is that of the fourth.
 *
 * In an outcome, a role from 0 to 4 stands for that customer.
 */
export function publish({
  round = REAL,
  secret = "secret",
  changeLots = (lots) => lots,
  changeWins = (wins) => wins,
  listEnd = {},
  terms = {},
  claims = {},
  shown = {},
  outcomes = [],
}: Deviations = {}) {
  const personOf = (customer: string) => sha256(`${pool}:${customer}`);
  const score = (wine: string, person: string) =>
    sha256(`${secret}:${round.signed?.randomness ?? ""}:${wine}:${person}`);
  const by =
    <T>(key: (it: T) => string) =>
    (a: T, b: T) =>
      key(a) < key(b) ? -1 : 1;
  const customers = ["a", "b", "c", "d", "e"].sort(by((it) => score("red", personOf(it))));
  const person = (role: number) => personOf(customers[role]!);
  const lots = changeLots(
    [
      { units: [1, 1], acceptsFewer: true, state: "EXCLUDED" },
      { units: [2, 1], acceptsFewer: false, state: "ENTERED" },
      { units: [2, 0], acceptsFewer: false, state: "ENTERED" },
      { units: [2, 0], acceptsFewer: true, state: "ENTERED" },
      { units: [1, 1], acceptsFewer: true, state: "ENTERED" },
    ].map((it, index) => ({ person: person(index), ...it })),
  ).sort(by((it) => it.person));
  const placeOfFifth = score("white", person(4)) < score("white", person(1)) ? 1 : 2;
  const wins = changeWins([
    { productId: "red", place: 1, person: person(1), units: 2 },
    { productId: "red", place: 3, person: person(3), units: 1 },
    { productId: "white", place: placeOfFifth, person: person(4), units: 1 },
  ]);

  const { named, signed } = round;
  const drawAt = new Date(
    (QUICKNET.genesisTime + ((named?.round ?? 1) - 1) * 3) * 1000,
  ).toISOString();
  const closedAt = "2023-08-23T15:00:00Z";
  const items = [
    { productId: "red", quantity: 3, price: 900, perCustomer: 2 },
    { productId: "white", quantity: 2, price: 500, perCustomer: 1 },
  ];
  const beacon = named && { chainHash: named.chainHash, round: named.round };
  const sale = {
    minimumBottles: 0,
    paymentSeconds: 3600,
    waysToPay: ["TRANSFER"],
    drawAt,
    endsAt: END,
  };
  const end = {
    pool,
    lots: lots.length,
    lotteryHash,
    items,
    winsMax: 1,
    beacon,
    ...sale,
    closedAt,
  };
  const { text: list, hash: listHash } = chained([...lots, { ...end, ...listEnd }]);
  const revealed = { lotteryHash, lotterySecret: secret, beacon: signed };
  const progress = { stage: "DRAWN", entries: lots.length, listHash, listClosedAt: closedAt };
  const ballot = { drawAt, winsMax: 1, beacon: named, ...progress, ...terms };
  const lot = { sub: customers[3], items: [2, 0], acceptsFewer: true };
  const result = chained([...wins, { pool, wins: wins.length, listHash, ...revealed }]);
  const places = { red: [0, 1, 2, 3, 4], white: [0, 3 - placeOfFifth, 0, 0, placeOfFifth] };
  const lines = outcomes.map(([event, productId, role, units, more]) => ({
    at: "2024-01-01T00:00:00Z",
    event,
    productId,
    ...(role !== null && { place: places[productId][role], person: person(role) }),
    units,
    ...more,
  }));
  const paymentMethods = [{ method: "TRANSFER", groupIds: [] }];
  const promised = { status: "OPEN", paymentWindow: "PT1H", paymentMethods, endsAt: END };
  return {
    sale: { id: pool, lotteryHash, items, ballot, ...promised, ...shown } as unknown as BallotSale,
    list,
    result: result.text,
    outcomes: chained(lines, result.hash).text,
    excluded: customers[0],
    receipts: [receiptOf({ pool, drawAt: ballot.drawAt, lotteryHash, ...lot, ...claims })] as [
      string,
    ],
  };
}
