// Checks a ballot from its published files, as admission-log.md describes it. It needs Node.js 26
// and a copy of this repository with the frontend's libraries, but no network. The ballot's page
// makes the same checks.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import {
  QUICKNET,
  timeOf,
  verifyBallot,
} from "../../frontend/src/main/web/storefront/release/verifyBallot.js";

const USAGE = `Usage: node verify-ballot.mjs sale.json lots.ndjson [admissions.ndjson [outcomes.ndjson]]
           [--keys keys.json --receipt RECEIPT...]`;

const DOUBTS = {
  NO_BEACON: "it used no beacon",
  OTHER_CHAIN: "the chain is not drand's public one",
  CLOSED_LATE: "the list closed after the round",
};

const sha256 = (text) => createHash("sha256").update(text).digest("hex");
const read = (file) => readFileSync(file, "utf8");
const count = (number, noun) => `${number} ${noun}${number === 1 ? "" : "s"}`;
const words = (constant) => constant.toLowerCase().replaceAll("_", " ");

/** The standard output has only the places, so that it can be searched. */
const say = console.error;

async function verify([saleFile, ...files], { keys, receipt = [] }) {
  const sale = JSON.parse(read(saleFile));
  const { listHash, listReceipt } = sale.ballot ?? {};
  if (!listHash) throw new Error(`${saleFile} is not a ballot whose list has closed`);
  const [list, result, outcomes] = files.map((file) => [read(file)]);
  const verdict = await verifyBallot({
    sale,
    // Only the reader knows when the sale was saved, so `sayWhatIsProved` names the condition.
    seen: { listHash, at: 0 },
    receipts: keys && listReceipt ? [listReceipt, ...receipt] : receipt,
    keys: keys ? JSON.parse(read(keys)).keys : [],
    list,
    result,
    outcomes,
    sha256,
  });
  if (!verdict.isRight) throw new Error(verdict.detail);

  say(`The list ${listHash} has ${count(verdict.lots, "lot")}.`);
  for (const { productId, writtenOff, soldAtCounter } of verdict.items) {
    if (!writtenOff && !soldAtCounter) continue;
    const losses = `${writtenOff} written off, ${soldAtCounter} sold at the POS`;
    say(`Wine ${productId} lost units before the list closed: ${losses}.`);
  }
  sayOwnLot(verdict);
  if (!verdict.rankings) return say("The draw was not checked, because no result was given.");
  for (const { productId, lots, won } of verdict.rankings) {
    const places = lots.map((it, index) => [
      productId,
      index + 1,
      it.person,
      won.get(index + 1) ?? 0,
    ]);
    process.stdout.write(places.map((it) => `${it.join(" ")}\n`).join(""));
  }
  say("The published winners follow from the list.");
  sayWhatIsProved(verdict, sale.ballot.beacon);
  if (verdict.outcomes) sayOutcomes(verdict.outcomes);
  else say("The outcomes were not verified, because no outcome file was given.");
}

function sayOwnLot({ own, rankings = [] }) {
  if (!own) return say("No lot of yours was checked, because no entry receipt was given.");
  if (own.state !== "ENTERED") return say("Your lot is in the list, but THE SHOP HAS EXCLUDED IT.");
  say(`Your lot is in the list, as your receipt says: ${own.person}.`);
  for (const { productId, lots, won } of rankings) {
    const place = lots.findIndex((it) => it.person === own.person) + 1;
    if (place)
      say(
        `  Wine ${productId}: place ${place} of ${lots.length} wins ${count(won.get(place) ?? 0, "unit")}.`,
      );
  }
}

function sayWhatIsProved({ doubt, excluded }, beacon) {
  if (doubt) {
    say(`This script cannot rule out that the shop influenced the draw: ${DOUBTS[doubt]}.`);
  } else {
    const time = new Date(timeOf({ ...QUICKNET, round: beacon.round })).toISOString();
    const claim = excluded
      ? "could not foresee the order of the remaining lots"
      : "could not choose which lots win";
    say(`If you had this list's hash before ${time}, the shop ${claim}.`);
  }
  if (excluded) {
    say(
      `THE SHOP EXCLUDED ${count(excluded, "lot")}, which raised the chances of all others. This script cannot verify that the exclusion was fair.`,
    );
  }
}

const describe = ({ event, units, by, reason, isLate }) =>
  [words(event), units, isLate && "late", by && `by ${words(by)}`, reason && `(${words(reason)})`]
    .filter(Boolean)
    .join(" ");

function sayOutcomes({ lines, accounts, interventions }) {
  for (const {
    productId,
    units,
    paid,
    unpaid,
    writtenOff,
    soldAtCounter,
    shelved,
    free,
  } of accounts) {
    say(
      `Wine ${productId}, ${count(units, "unit")}: ${paid} paid, ${unpaid} not yet paid, ${writtenOff} written off, ` +
        `${soldAtCounter} sold at the POS, ${shelved} back on the shelf, ${free} free.`,
    );
    const histories = new Map();
    for (const line of lines.filter((it) => it.productId === productId)) {
      const subject = line.place ? `place ${line.place}` : "the wine";
      histories.set(subject, [...(histories.get(subject) ?? []), describe(line)]);
    }
    for (const [subject, history] of histories) say(`  ${subject}: ${history.join(", ")}`);
  }
  if (interventions.length === 0) return say("So far, all outcomes match the draw and its rules.");
  say(
    `THE OUTCOMES DEVIATE FROM THE DRAW. They include ${count(interventions.length, "intervention")}:`,
  );
  for (const line of interventions) {
    say(
      `  ${line.at}, wine ${line.productId}${line.place ? `, place ${line.place}` : ""}: ${describe(line)}`,
    );
  }
}

const { positionals: files, values: options } = parseArgs({
  allowPositionals: true,
  options: { keys: { type: "string" }, receipt: { type: "string", multiple: true } },
});
if (files.length < 2 || files.length > 4 || (options.receipt && !options.keys)) {
  say(USAGE);
  process.exitCode = 2;
} else {
  await verify(files, options).catch((error) => {
    say(`NOT VERIFIED: ${error.message}.`);
    process.exitCode = 1;
  });
}
