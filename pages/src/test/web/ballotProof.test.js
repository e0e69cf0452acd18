import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { h, render } from "preact";
import { expect, onTestFinished, test, vi } from "vitest";
import { BallotProof } from "../../main/web/storefront/release/BallotProof";
import { QUICKNET, verifyBallot } from "../../main/web/storefront/release/verifyBallot";
import { keys, publish, REAL, sha256, SIMULATED } from "./publishedBallot";

const timeout = 30_000;
vi.setConfig({ testTimeout: timeout });

async function* inPieces(text, size = 333) {
  for (let from = 0; from < text.length; from += size) yield text.slice(from, from + size);
}

function inPage({ event, list, result, receipt }, more = {}) {
  const seen = { listHash: event.ballot.listHash, at: 0 };
  const files = { list: inPieces(list), result: inPieces(result) };
  const evidence = { ...event, wines: ["red", "white"], seen, receipt, keys, ...files, ...more };
  return verifyBallot(evidence, () => {});
}

function inScript({ event, list, result }) {
  const directory = mkdtempSync(join(tmpdir(), "ballot"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const files = Object.entries({ event: JSON.stringify(event), list, result }).map(
    ([name, text]) => {
      writeFileSync(join(directory, name), text);
      return join(directory, name);
    },
  );
  return spawnSync(process.execPath, ["../docs/verify-ballot.mjs", ...files], { encoding: "utf8" });
}

test.each([
  ["a round of drand", {}, undefined, "before 2023-08-23T15:59:24.000Z"],
  ["no beacon", { round: {} }, "NO_BEACON", "used no beacon"],
  ["the simulator", { round: SIMULATED }, "OTHER_CHAIN", "not drand's public one"],
  ["a late list", { listEnd: { closedAt: "2023-08-23T15:59:24Z" } }, "CLOSED_LATE", "closed after"],
])(
  "page and script repeat a draw with %s, and say what is proved",
  async (_, how, doubt, words) => {
    const ballot = publish(how);

    const verdict = await inPage(ballot);
    const script = inScript(ballot);

    const places = [{ productId: "red", place: 3, of: 4, units: 1 }];
    expect(verdict).toMatchObject({ isRight: true, lots: 5, excluded: 1, places, doubt });
    expect(script).toMatchObject({ status: 0, stderr: expect.stringContaining(words) });
    expect(script.stdout).toContain(`red 3 ${verdict.own.person} 1\n`);
  },
);

const ownKey = { ...SIMULATED, named: { ...SIMULATED.named, chainHash: QUICKNET.chainHash } };
const toFriend = (wins) => wins.with(0, { ...wins[0], person: sha256("friend") });

test.each([
  ["another list", { terms: { listHash: sha256("first") } }, "LIST_CHANGED", "list is not the one"],
  ["a second lot", { changeLots: (it) => [...it, it[2]] }, "LIST_CHANGED", "a person twice"],
  ["another limit", { listEnd: { winsMax: 2 } }, "OTHER_TERMS", "other terms"],
  ["an old round", { terms: { drawAt: "2024-01-01T00:00:00Z" } }, "OTHER_TERMS", "draw's time"],
  ["another secret", { secret: "other" }, "OTHER_LOTTERY", "the secret"],
  ["a missing round", { round: { named: REAL.named } }, "OTHER_BEACON", "no round"],
  ["the shop's key under drand's name", { round: ownKey }, "OTHER_BEACON", "not valid"],
  ["another winner", { changeWins: toFriend }, "OTHER_RESULT", "the winners"],
])("page and script notice %s", async (_, how, because, words) => {
  const ballot = publish(how);

  expect(await inPage(ballot)).toEqual({ isRight: false, because });
  expect(inScript(ballot)).toMatchObject({ status: 1, stderr: expect.stringContaining(words) });
});

test.each([
  ["changed", (list) => list.replace("EXCLUDED", "ENTERED")],
  ["cut off", (list) => list.slice(0, -20)],
])("page and script notice a list that was %s", async (_, change) => {
  const ballot = publish();
  ballot.list = change(ballot.list);

  expect(await inPage(ballot)).toEqual({ isRight: false, because: "LIST_CHANGED" });
  expect(inScript(ballot).status).toBe(1);
});

test.each([
  [{ sub: "dropped" }, "NOT_IN_LIST"],
  [{ items: [2, 1] }, "NOT_IN_LIST"],
  [{ acceptsFewer: false }, "NOT_IN_LIST"],
  [{ pool: "other" }, "OTHER_EVENT"],
  [{ lotteryHash: "other" }, "OTHER_LOTTERY"],
  [{ drawAt: "2023-01-01T00:00:00Z" }, "OTHER_TERMS"],
])("a receipt with %j contradicts the list", async (claims, because) => {
  expect(await inPage(publish({ claims }))).toEqual({ isRight: false, because });
});

test("a receipt that the shop has not signed proves nothing", async () => {
  expect(await inPage(publish(), { keys: [] })).toEqual({ isRight: false, because: "NOT_SIGNED" });
});

test("a lot is found in a long list before the draw", async () => {
  const others = (lot) =>
    Array.from({ length: 4096 }, (_, n) => ({ ...lot, person: sha256(`${n}`) }));
  const ballot = publish({ changeLots: (lots) => [...lots, ...others(lots[1])] });

  const verdict = await inPage(ballot, { list: inPieces(ballot.list, 500_000), result: undefined });

  expect(verdict).toMatchObject({ lots: 4101, own: { units: [2, 0] }, places: undefined });
});

function open({ event }) {
  const page = document.createElement("div");
  const titles = ["Almaviva", "Opus One"];
  const items = event.items.map((it, index) => ({ ...it, wine: { title: titles[index] } }));
  render(h(BallotProof, { release: event, items }), page);
  return page;
}

test("the page remembers the list that it saw before the round, and checks the draw", async () => {
  const ballot = publish();
  const early = vi.spyOn(Date, "now").mockReturnValue(Date.parse("2023-08-23T15:30:00Z"));
  open(ballot);
  early.mockRestore();
  const files = {
    lots: ballot.list,
    admissions: ballot.result,
    "receipt-keys": JSON.stringify({ keys }),
  };
  vi.stubGlobal("fetch", async (path) => new Response(files[path.split("/").at(-1)]));

  const page = open(ballot);
  page.querySelector("input").value = ballot.receipt;
  page.querySelector("form").dispatchEvent(new Event("submit"));

  await expect.poll(() => page.textContent, { timeout }).toContain("Your place is 3 of 4");
  expect(page.textContent).toContain("Almaviva: you asked for 2.");
  expect(page.textContent).toContain("we could not choose which lots win");
  const changed = open(publish({ changeLots: (lots) => lots.slice(1) }));
  expect(changed.textContent).toContain("not the one that this browser first saw");
});

test("a browser that first sees the list after the round says what it cannot prove", () => {
  expect(open(publish()).textContent).toContain("cannot prove that the list was closed first");
});
