import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { h, render, type ComponentProps } from "preact";
import { act } from "preact/test-utils";
import { afterEach, assert, expect, onTestFinished, test, vi } from "vitest";
import { user } from "../../main/web/common/user";
import { storeReceipt, storedReceipt } from "../../main/web/storefront/storedReceipt";
import { ContradictedEntry } from "../../main/web/storefront/offer/ContradictedEntry";
import { BallotProof } from "../../main/web/storefront/release/BallotProof";
import { BallotVerdict } from "../../main/web/storefront/release/BallotVerdict";
import {
  QUICKNET,
  verifyBallot,
  type Evidence,
} from "../../main/web/storefront/release/verifyBallot";
import type { Deviations, Outcome, Published, Win } from "./publishedBallot";
import { END, keys, publish, REAL, receiptOf, sha256, SIMULATED } from "./publishedBallot";

const timeout = 30_000;
vi.setConfig({ testTimeout: timeout });

async function* inPieces(text: string, size = 333) {
  for (let from = 0; from < text.length; from += size) yield text.slice(from, from + size);
}

function inPage(
  { sale, list, result, outcomes, receipts }: Published,
  more: Partial<Evidence> = {},
) {
  const seen = { listHash: sale.ballot.listHash!, at: 0 };
  const files = { list: inPieces(list), result: inPieces(result), outcomes: inPieces(outcomes) };
  return verifyBallot({ sale, seen, receipts, keys, sha256, ...files, ...more });
}

/** Returns the verdict on a ballot that has to pass. */
async function verified(ballot: Published) {
  const verdict = await inPage(ballot);
  assert(verdict.isRight);
  return verdict;
}

type Files = Pick<Published, "sale" | "list"> & {
  result?: string;
  outcomes?: string;
  receipts: string[];
};

function inScript({ sale, list, result, outcomes, receipts }: Files) {
  const directory = mkdtempSync(join(tmpdir(), "ballot"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const save = (name: string, text: string) => {
    writeFileSync(join(directory, name), text);
    return join(directory, name);
  };
  const files = Object.entries({ sale: JSON.stringify(sale), list, result, outcomes }).flatMap(
    ([name, text]) => (text === undefined ? [] : save(name, text)),
  );
  const options = [
    "--keys",
    save("keys", JSON.stringify({ keys })),
    ...receipts.flatMap((it) => ["--receipt", it]),
  ];
  const command = ["../docs/reference/verify-ballot.mjs", ...files, ...options];
  return spawnSync(process.execPath, command, { encoding: "utf8" });
}

test.each<[string, Deviations, string | undefined, string]>([
  ["a round of drand", {}, undefined, "before 2023-08-23T15:59:24.000Z"],
  ["no beacon", { round: {} }, "NO_BEACON", "used no beacon"],
  ["the simulator", { round: SIMULATED }, "OTHER_CHAIN", "not drand's public one"],
  ["a late list", { listEnd: { closedAt: "2023-08-23T15:59:24Z" } }, "CLOSED_LATE", "closed after"],
])(
  "page and script repeat a draw with %s, and say what is proved",
  async (_, how, doubt, words) => {
    const ballot = publish(how);

    const verdict = await verified(ballot);
    const script = inScript(ballot);

    expect(verdict).toMatchObject({ isRight: true, lots: 5, excluded: 1, doubt });
    expect(script.stderr).toContain("Wine red: place 3 of 4 wins 1 unit.");
    expect(script).toMatchObject({ status: 0, stderr: expect.stringContaining(words) });
    expect(script.stdout).toContain(`red 3 ${verdict.own?.person} 1\n`);
  },
);

const ownKey = { ...SIMULATED, named: { ...SIMULATED.named, chainHash: QUICKNET.chainHash } };
const toFriend = (wins: Win[]) => wins.with(0, { ...wins[0]!, person: sha256("friend") });

test.each<[string, Deviations, string, string]>([
  ["another list", { terms: { listHash: sha256("first") } }, "LIST_CHANGED", "list is not the one"],
  ["a second lot", { changeLots: (it) => [...it, it[2]!] }, "LIST_CHANGED", "a person twice"],
  ["another limit", { listEnd: { winsMax: 2 } }, "OTHER_TERMS", "other terms"],
  ["an old round", { terms: { drawAt: "2024-01-01T00:00:00Z" } }, "OTHER_TERMS", "draw's time"],
  ["another secret", { secret: "other" }, "OTHER_LOTTERY", "the secret"],
  ["a missing round", { round: { named: REAL.named } }, "OTHER_BEACON", "no round"],
  ["the shop's key under drand's name", { round: ownKey }, "OTHER_BEACON", "not valid"],
  ["another winner", { changeWins: toFriend }, "OTHER_RESULT", "the winners"],
])("page and script notice %s", async (_, how, because, words) => {
  const ballot = publish(how);

  expect(await inPage(ballot)).toMatchObject({ isRight: false, because });
  expect(inScript(ballot)).toMatchObject({ status: 1, stderr: expect.stringContaining(words) });
});

test.each<[string, (list: string) => string]>([
  ["changed", (list) => list.replace("EXCLUDED", "ENTERED")],
  ["cut off", (list) => list.slice(0, -20)],
])("page and script notice a list that was %s", async (_, change) => {
  const ballot = publish();
  ballot.list = change(ballot.list);

  expect(await inPage(ballot)).toMatchObject({ isRight: false, because: "LIST_CHANGED" });
  expect(inScript(ballot).status).toBe(1);
});

test.each([
  [{ sub: "dropped" }, "NOT_IN_LIST"],
  [{ items: [2, 1] }, "NOT_IN_LIST"],
  [{ acceptsFewer: false }, "NOT_IN_LIST"],
  [{ pool: "other" }, "OTHER_SALE"],
  [{ lotteryHash: "other" }, "OTHER_LOTTERY"],
  [{ drawAt: "2023-01-01T00:00:00Z" }, "OTHER_TERMS"],
])("a receipt with %j contradicts the list", async (claims, because) => {
  expect(await inPage(publish({ claims }))).toMatchObject({ isRight: false, because });
});

test("the script fails loudly for a deleted lot, even before the draw", () => {
  const { sale, list, receipts } = publish({ claims: { sub: "dropped" } });

  expect(inScript({ sale, list, receipts })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("NOT VERIFIED: YOUR LOT IS NOT IN THE LIST"),
  });
});

test("the script says that it has checked no lot, and reports exclusions", () => {
  const { stderr } = inScript({ ...publish(), receipts: [] });

  expect(stderr).toContain("No lot of yours was checked");
  expect(stderr).toContain("THE SHOP EXCLUDED 1 lot,");
  expect(stderr).not.toContain("could not choose");
});

test("a list has to have the hash that the shop has signed", async () => {
  const ballot = publish();
  const signed = (listHash?: string) => ({ receipts: [receiptOf({ pool: "ballot", listHash })] });

  expect(await inPage(ballot, signed(ballot.sale.ballot.listHash))).toMatchObject({
    isRight: true,
    own: undefined,
  });
  expect(await inPage(ballot, signed(sha256("first")))).toMatchObject({ because: "LIST_CHANGED" });
});

const red = { productId: "red", price: 900, perCustomer: 2 };
const white = { productId: "white", price: 500, perCustomer: 1 };

test.each([
  [{ paymentWindow: "PT5S" }, "OTHER_TERMS"],
  [{ endsAt: "2024-01-02T00:00:00Z" }, "OTHER_TERMS"],
  [{ paymentMethods: [{ method: "TRANSFER", groupIds: ["friends"] }] }, "OTHER_TERMS"],
  [{ minimumBottles: 6 }, "OTHER_TERMS"],
  [{ items: [{ ...red, price: 901 }, white] }, "OTHER_TERMS"],
  [{ items: [{ ...red, perCustomer: 3 }, white] }, "OTHER_TERMS"],
  [{ paymentWindow: "PT24H", endsAt: "2025-01-01T00:00:00Z" }, undefined],
  [{ status: "CLOSED", endsAt: "2024-01-02T00:00:00Z" }, undefined],
])("a sale that shows %j is compared with the terms of its list", async (shown, because) => {
  const verdict = await inPage(publish({ round: {}, shown }));

  expect(verdict.isRight ? undefined : verdict.because).toBe(because);
});

const IN_TIME = { at: "2024-01-01T01:00:00Z" };
const ordered: Outcome[] = [
  ["ORDERED", "red", 1, 2],
  ["ORDERED", "red", 3, 1],
  ["ORDERED", "white", 4, 1],
];
const lapsed: Outcome[] = [...ordered, ["LAPSED", "red", 1, 2, IN_TIME]];
const ended = (at: string): Outcome => ["CLOSED", "red", null, 0, { reason: "ENDED", at }];

test("page and script account for each bottle", async () => {
  const ballot = publish({
    outcomes: [
      ...lapsed,
      ["PASSED_ON", "red", 2, 2],
      ["ORDERED", "red", 2, 2],
      ["PAID", "red", 2, 2],
      ["CANCELLED", "red", 3, 1, { by: "CUSTOMER" }],
      ["PASSED_OVER", "red", 4, 0, { reason: "WINS_MAX" }],
      ["ADDED", "red", null, 1],
      ended("2024-01-02T00:00:00Z"),
      ["SHELVED", "red", null, 2],
    ],
  });

  const { accounts, interventions } = (await verified(ballot)).outcomes!;
  const { stderr } = inScript(ballot);

  expect(accounts).toMatchObject([
    { units: 4, paid: 2, unpaid: 0, shelved: 2, free: 0 },
    { units: 2, paid: 0, unpaid: 1, shelved: 0, free: 1 },
  ]);
  expect(interventions).toEqual([]);
  expect(stderr).toContain("Wine red, 4 units: 2 paid, 0 not yet paid,");
  expect(stderr).toContain("place 2: passed on 2, ordered 2, paid 2\n");
  expect(stderr).toContain("all outcomes match the draw and its rules");
});

test.each<[string, Outcome[]]>([
  ["an order for a lot that has not won", [["ORDERED", "red", 2, 2]]],
  ["a second order", [...ordered, ordered[0]!]],
  ["another person in a place", [["ORDERED", "red", 1, 2, { person: "friend" }]]],
  ["a payment without an order", [["PAID", "red", 1, 2]]],
  [
    "a time to pay that was cut",
    [...ordered, ["LAPSED", "red", 1, 2, { at: "2024-01-01T00:00:05Z" }]],
  ],
  ["a paid order that lapses", [...ordered, ["PAID", "red", 1, 2], lapsed.at(-1)!]],
  ["a place that was skipped", [...lapsed, ["PASSED_ON", "red", 4, 1]]],
  [
    "a place that is passed over below the limit",
    [...lapsed, ["PASSED_OVER", "red", 2, 0, { reason: "WINS_MAX" }]],
  ],
  ["a win beyond the limit", [["PASSED_ON", "white", 1, 1]]],
  [
    "the shelf while a lot waits",
    [...lapsed, ended("2024-01-02T00:00:00Z"), ["SHELVED", "red", null, 2]],
  ],
  ["the shelf for a winner's bottle", [ended(END), ["SHELVED", "red", null, 1]]],
  ["a win that is taken back without a loss", [["TAKEN_BACK", "red", 3, 1]]],
  [
    "a loss for a better place",
    [
      ["WRITTEN_OFF", "red", null, 1],
      ["TAKEN_BACK", "red", 1, 2],
    ],
  ],
  ["a negative write-off", [["WRITTEN_OFF", "red", null, -1]]],
  ["an unknown event", [["GIVEN_TO_A_FRIEND", "red", null, 1]]],
])("the outcomes must not have %s", async (_, outcomes) => {
  expect(await inPage(publish({ round: {}, outcomes }))).toMatchObject({
    because: "OTHER_OUTCOME",
    detail: expect.stringContaining(`line ${outcomes.length} of the outcomes`),
  });
});

test("a line of the outcomes cannot be left out", async () => {
  const ballot = publish({ round: {}, outcomes: ordered });
  ballot.outcomes = ballot.outcomes.replace(/.*\n/, "");

  expect(inScript(ballot)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining("the outcomes were changed"),
  });
});

test.each<[string, Outcome[]]>([
  ["CANCELLED", [...ordered, ["CANCELLED", "red", 1, 2, { by: "STAFF" }]]],
  ["PAID", [...ordered, ["PAID", "red", 1, 2, { reason: "STAFF_INVOLVED" }]]],
  ["PAID", [...ordered, ["PAID", "red", 1, 2, { at: END }]]],
  ["PAID", [...ordered, ["PAID", "red", 1, 2, { at: END, dueAt: "2024-01-03T00:00:00Z" }]]],
  [
    "CANCELLED",
    [...ordered, ["CANCELLED", "red", 1, 2, { by: "CUSTOMER", reason: "STAFF_INVOLVED" }]],
  ],
  ["REFUNDED", [...ordered, ["PAID", "red", 1, 2], ["REFUNDED", "red", 1, 1]]],
  ["PASSED_OVER", [["PASSED_OVER", "red", 1, 2, { reason: "ACCOUNT_DELETED" }]]],
  [
    "WRITTEN_OFF",
    [
      ["WRITTEN_OFF", "red", null, 1],
      ["TAKEN_BACK", "red", 3, 1],
    ],
  ],
  ["CLOSED", [...lapsed, ended(END), ["SHELVED", "red", null, 2]]],
  [
    "LAPSED",
    [...ordered, ended(END), ["LAPSED", "red", 1, 2, { at: END }], ["SHELVED", "red", null, 2]],
  ],
  [
    "CLOSED",
    [
      ["CLOSED", "red", null, 0, { reason: "CALLED_OFF" }],
      ["TAKEN_BACK", "red", 3, 1],
    ],
  ],
])("%s is reported as an intervention", async (event, outcomes) => {
  const verdict = await verified(publish({ round: {}, outcomes }));

  expect(verdict.outcomes?.interventions).toMatchObject([{ event }]);
});

test("a payment within the order's own deadline is no intervention", async () => {
  const outcomes: Outcome[] = [...ordered, ["PAID", "red", 1, 2, { at: END, dueAt: END }]];

  expect((await verified(publish({ round: {}, outcomes }))).outcomes?.interventions).toEqual([]);
});

test("a list with only the terms of the draw is verified without outcomes", async () => {
  const listEnd = { paymentSeconds: undefined, minimumBottles: undefined, waysToPay: undefined };

  const verdict = await verified(publish({ round: {}, listEnd }));

  expect(verdict.rankings).toHaveLength(2);
  expect(verdict.outcomes).toBeUndefined();
});

test("an expiry in which staff had a part is not reported as going by the rules", async () => {
  const expired: Outcome = ["CANCELLED", "red", 1, 2, { by: "SHOP", reason: "STAFF_INVOLVED" }];
  const ballot = publish({ round: {}, outcomes: [...ordered, expired] });
  const page = document.createElement("div");

  render(h(BallotVerdict, { of: await inPage(ballot), wines: ["Red", "White"] }), page);

  expect(page.textContent).toContain("Some bottles were not allocated according to the draw");
  expect(page.textContent).toContain("Expired after our staff had handled the order");
  expect(inScript(ballot).stderr).toMatch(/THE OUTCOMES DEVIATE[^]*place 1: .*\(staff involved\)/);
});

test("a receipt that the shop has not signed proves nothing", async () => {
  expect(await inPage(publish(), { keys: [] })).toMatchObject({
    isRight: false,
    because: "NOT_SIGNED",
  });
});

test("a lot is found in a long list before the draw", async () => {
  const others = <Lot>(lot: Lot) =>
    Array.from({ length: 4096 }, (_, n) => ({ ...lot, person: sha256(`${n}`) }));
  const ballot = publish({ changeLots: (lots) => [...lots, ...others(lots[1]!)] });

  const verdict = await inPage(ballot, { list: inPieces(ballot.list, 500_000), result: undefined });

  expect(verdict).toMatchObject({ lots: 4101, own: { units: [2, 0] }, rankings: undefined });
});

function open({ sale }: Published) {
  const page = document.createElement("div");
  const titles = ["Almaviva", "Opus One"];
  const items = sale.items.map((it, index) => ({ ...it, wine: { title: titles[index] } }));
  render(
    h(BallotProof, { release: sale, items } as unknown as ComponentProps<typeof BallotProof>),
    page,
  );
  return page;
}

/** Presses the page's button with this text in its field, and waits for the verdict. */
async function check(ballot: Published, receipt: string) {
  const files: Record<string, string> = {
    lots: ballot.list,
    admissions: ballot.result,
    outcomes: ballot.outcomes,
    "receipt-keys": JSON.stringify({ keys }),
  };
  vi.stubGlobal("fetch", async (path: string) => new Response(files[path.split("/").at(-1)!]));
  const page = open(ballot);
  page.querySelector("input")!.value = receipt;
  page.querySelector("form")!.dispatchEvent(new Event("submit"));
  await expect
    .poll(() => page.querySelector("[role=status]")!.textContent, { timeout })
    .not.toBe("");
  return page;
}

afterEach(() => user.set(undefined));

test("the page remembers the list that it saw before the round, and checks the draw", async () => {
  const ballot = publish();
  const early = vi.spyOn(Date, "now").mockReturnValue(Date.parse("2023-08-23T15:30:00Z"));
  open(ballot);
  early.mockRestore();

  const page = await check(ballot, ballot.receipts[0]);

  expect(page.querySelector(".success")!.textContent).toContain("Your place is 3 of 4");
  expect(page.textContent).toContain("Almaviva: you requested 2.");
  expect(page.textContent).toContain("we could not foresee the order of the remaining entries");
  expect(page.textContent).toContain("We excluded 1 entry from the draw");
  const changed = open(publish({ changeLots: (lots) => lots.slice(1) }));
  expect(changed.textContent).toContain("not the one that this browser first saw");
});

test("a browser that first sees the list after the round says what it cannot prove", () => {
  expect(open(publish()).textContent).toContain("cannot prove that the list was closed first");
});

test("the page is green only for the reader's own lot, if that takes part", async () => {
  const ballot = publish({ round: {} });
  const ofExcluded = publish({ round: {}, claims: { sub: ballot.excluded, items: [1, 1] } });
  const warningOf = async (receipt: string) => {
    const page = await check(ballot, receipt);
    expect(page.querySelector(".success")).toBeNull();
    return page.querySelector("[role=status] .warning")!.textContent;
  };

  expect(await warningOf(ofExcluded.receipts[0])).toContain("we excluded it from the draw");
  user.set({ id: "another" } as Parameters<typeof user.set>[0]);
  expect(await warningOf(ballot.receipts[0])).toContain("it belongs to another account");
});

test("a check without a receipt says first that it passed, and then what it left out", async () => {
  const page = await check(publish({ round: {} }), "");

  const box = page.querySelector("[role=status] .notice")!;
  expect([...box.classList]).toEqual(["notice", "stack"]);
  expect(box.firstChild!.textContent).toBe("The check passed.");
  expect(box.lastChild!.textContent).toContain("Your entry was not checked");
});

test("page and script show what was written off before the list closed", async () => {
  const items = [
    { ...red, quantity: 3, writtenOff: 2, soldAtCounter: 0 },
    { ...white, quantity: 2 },
  ];
  const ballot = publish({ round: {}, listEnd: { items } });

  expect((await check(ballot, "")).textContent).toContain(
    "Almaviva: before the list closed, we wrote off 2",
  );
  expect(inScript(ballot).stderr).toContain(
    "Wine red lost units before the list closed: 2 written off",
  );
});

test("page and script show an order that staff have cancelled", async () => {
  const outcomes: Outcome[] = [...ordered, ["CANCELLED", "red", 3, 1, { by: "STAFF" }]];
  const ballot = publish({ round: {}, outcomes });

  const { textContent } = await check(ballot, ballot.receipts[0]);

  expect(textContent).toContain("the draw gives you 1. Ordered: 1. Cancelled by our staff: 1.");
  expect(textContent).toContain("Some bottles were not allocated according to the draw.");
  expect(inScript(ballot).stderr).toMatch(
    /THE OUTCOMES DEVIATE.*\n.*place 3: cancelled 1 by staff/,
  );
});

test.each([
  ["deleted", undefined, "We have no record of your entry"],
  [
    "changed",
    publish({ claims: { items: [1, 0] } }).receipts[0],
    "does not match the signed receipt",
  ],
])("the browser keeps the receipt of an entry that the shop has %s", (_, shown, words) => {
  const [receipt] = publish().receipts;
  storeReceipt("ballot", receipt);
  const page = document.createElement("div");

  act(() => render(h(ContradictedEntry, { sale: "ballot", shown }), page));

  expect(page.querySelector(".danger")!.textContent).toContain(words);
  expect(storedReceipt("ballot")).toBe(receipt);
  act(() => [...page.querySelectorAll("button")].at(-1)!.click());
  expect(page.textContent).toBe("");
  expect(storedReceipt("ballot")).toBe(shown);
});
