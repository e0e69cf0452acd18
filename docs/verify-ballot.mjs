// Repeats the draw of a ballot for all lots, as admission-log.md describes it. It needs Node.js 20
// and no network, and shares no code with the shop or its pages, except for drand's own client.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";

/** drand's public chain. If a ballot names it, these values replace those that the shop sends. */
const QUICKNET = {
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

const sha256 = (text) => createHash("sha256").update(text).digest("hex");
const timeOf = ({ genesisTime, period, round }) => (genesisTime + (round - 1) * period) * 1000;
const lineOf = ({ productId, place, person, units }) => `${productId} ${place} ${person} ${units}`;

function demand(holds, otherwise) {
  if (!holds) throw new Error(otherwise);
}

/** Reads a file in which each line has the hash of the line before it. */
function readChained(file, id, count) {
  let hash = sha256(id);
  const lines = readFileSync(file, "utf8").trimEnd().split("\n");
  const rows = lines.map((line, index) => {
    const row = JSON.parse(line);
    demand(row.previous === hash, `${file} was changed before line ${index + 1}`);
    hash = sha256(line);
    return row;
  });
  const end = rows.pop();
  demand(end.pool === id && end[count] === rows.length, `${file} is incomplete`);
  return { rows, end, hash };
}

function checkList({ rows, end, hash }, { ballot, items, lotteryHash }) {
  demand(hash === ballot.listHash, "the list is not the one whose hash the event shows");
  const hasEachPersonOnce = rows.every((it, index) => it.person > (rows[index - 1]?.person ?? ""));
  demand(hasEachPersonOnce, "the list is not sorted, or has a person twice");
  const termsOf = ({ items, lotteryHash, winsMax, beacon }) =>
    [
      items.map((it) => it.productId),
      lotteryHash,
      winsMax,
      beacon?.chainHash,
      beacon?.round,
    ].join();
  const announced = termsOf({ ...ballot, items, lotteryHash });
  demand(termsOf(end) === announced, "the list has other terms than the event");
}

async function randomnessOf(signed, chain, drawAt) {
  const delay = timeOf(chain) - Date.parse(drawAt);
  demand(delay >= 0 && delay <= chain.period * 1000, "the round is not the one of the draw's time");
  // The scores hash the randomness as text, so a round must have only one spelling.
  const isCanonical =
    /^[0-9a-f]{64}:[0-9a-f]{96}$/.test(`${signed?.randomness}:${signed?.signature}`) &&
    BigInt.asUintN(381, BigInt(`0x${signed.signature}`)) < FIELD;
  demand(isCanonical, "the result has no round of the beacon");
  // Outside this repository, run `npm install drand-client`, and import it by that name.
  const { fetchBeacon } = await import("../pages/vendor/drand-client/index.mjs");
  // drand-client verifies only what it fetches, so it gets a client that returns the given round.
  const client = {
    options: { disableBeaconVerification: false },
    get: async () => signed,
    chain: () => ({ info: async () => ({ public_key: chain.publicKey, schemeID: chain.scheme }) }),
  };
  return (await fetchBeacon(client, chain.round)).randomness;
}

/** Returns all places of all wines, each with the units that it wins. */
function draw(lots, { items, winsMax = Infinity }, seed) {
  const winsOf = new Map();
  return items.flatMap(({ productId, quantity }, item) => {
    let free = quantity;
    return lots
      .filter((lot) => lot.state === "ENTERED" && lot.units[item] > 0)
      .map((lot) => ({ lot, score: sha256(`${seed}:${productId}:${lot.person}`) }))
      .sort((a, b) => (a.score < b.score ? -1 : 1))
      .map(({ lot }, index) => {
        const earlier = winsOf.get(lot) ?? 0;
        const isServed = earlier < winsMax && (lot.units[item] <= free || lot.acceptsFewer);
        const units = isServed ? Math.min(lot.units[item], free) : 0;
        if (units > 0) winsOf.set(lot, earlier + 1);
        free -= units;
        return { productId, place: index + 1, person: lot.person, units };
      });
  });
}

function whatIsProved(chain, closedAt) {
  const doubt = "It is not proved that the shop could not steer the draw:";
  if (!chain) return `${doubt} it used no beacon.`;
  if (chain.chainHash !== QUICKNET.chainHash)
    return `${doubt} the chain is not drand's public one.`;
  if (Date.parse(closedAt) >= timeOf(chain)) return `${doubt} the list closed after the round.`;
  const time = new Date(timeOf(chain)).toISOString();
  return `If you saw this list's hash before ${time}, the shop could not choose which lots win.`;
}

async function verify(eventFile, listFile, resultFile) {
  const event = JSON.parse(readFileSync(eventFile, "utf8"));
  demand(event.ballot?.listHash, `${eventFile} is not a ballot whose list has closed`);
  const list = readChained(listFile, event.id, "lots");
  checkList(list, event);

  const { rows: wins, end } = readChained(resultFile, event.id, "wins");
  demand(end.listHash === list.hash, "the result belongs to another list");
  demand(sha256(end.lotterySecret) === event.lotteryHash, "the secret is not the announced one");
  const { beacon, drawAt } = event.ballot;
  const chain = beacon?.chainHash === QUICKNET.chainHash ? { ...beacon, ...QUICKNET } : beacon;
  const randomness = chain ? await randomnessOf(end.beacon, chain, drawAt) : "";

  const places = draw(list.rows, list.end, `${end.lotterySecret}:${randomness}`);
  const computed = places.filter((it) => it.units > 0).map(lineOf);
  demand(computed.join() === wins.map(lineOf).join(), "the winners are not those of the draw");

  console.log(places.map(lineOf).join("\n"));
  console.error(
    `The ${wins.length} wins follow from the ${list.rows.length} lots of ${list.hash}.`,
  );
  console.error(whatIsProved(chain, list.end.closedAt));
}

const files = process.argv.slice(2);
if (files.length === 3) {
  await verify(...files).catch((error) => {
    console.error(`Not verified: ${error.message}`);
    process.exitCode = 1;
  });
} else {
  console.error("Usage: node verify-ballot.mjs event.json lots.ndjson admissions.ndjson");
  process.exitCode = 2;
}
