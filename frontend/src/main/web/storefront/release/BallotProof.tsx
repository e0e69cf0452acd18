import { useState } from "preact/hooks";
import type { Api, Sale } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { getIfExists } from "../../common/getIfExists";
import { announcedHash } from "../../common/lottery";
import { itemsOf } from "../../common/sales";
import { saveFile } from "../../common/saveFile";
import { UnavailableError, get, isLoggedIn } from "../../common/session";
import { sha256 } from "../../common/sha256";
import { useAction } from "../../common/useAction";
import { titleOf } from "../../common/wineTexts";
import { proofTexts as text, releaseTexts } from "../../messages/later";
import { storedReceipt } from "../storedReceipt";
import type { OfferItem } from "../offer/OfferProps";
import { BallotVerdict } from "./BallotVerdict";
import { doubtAbout, verifyBallot, type Sighting, type Verdict } from "./verifyBallot";

type Props = { release: Sale; items: OfferItem[] };

/** Checks a ballot in the browser. The list can be large, so it is downloaded only on a click. */
export function BallotProof({ release, items }: Props) {
  const { id, ballot } = release;
  if (!ballot?.listHash || !ballot.listClosedAt) return null;
  const seen = firstSighting(id, ballot.listHash, ballot.listReceipt);
  const { receipt } = seen;
  const doubt = doubtAbout({ beacon: ballot.beacon, closedAt: ballot.listClosedAt }, seen);
  const isDrawn = ballot.stage === "DRAWN";

  return (
    <section class="stack" aria-labelledby="proof">
      <h2 id="proof">{text.title}</h2>
      <p>{isDrawn ? text.afterDraw : text.beforeDraw}</p>
      {seen.listHash === ballot.listHash ? (
        <p class="notice">{doubt ? text.doubt[doubt] : text.remembered}</p>
      ) : (
        <p class="notice danger">{text.wrong.LIST_CHANGED}</p>
      )}
      <Check key={`${id}:${isDrawn}`} {...{ release, items, ballot, seen, isDrawn }} />
      <p>{text.neverProved}</p>
      <p>
        {text.listHash} <code>{seen.listHash.replace(/.{8}\B/g, "$& ")}</code>
      </p>
      <p class="row">
        <a href={apiPath("/api/sales/{id}/lots", { id })} download="lots.ndjson">
          {releaseTexts.lot.download}
        </a>
        {isDrawn && (
          <a href={apiPath("/api/sales/{id}/admissions", { id })} download="admissions.ndjson">
            {text.downloadResult}
          </a>
        )}
        {isDrawn && ballot.listReceipt && (
          <a href={apiPath("/api/sales/{id}/outcomes", { id })} download="outcomes.ndjson">
            {text.downloadOutcomes}
          </a>
        )}
        {receipt && (
          <button
            class="link"
            type="button"
            onClick={() => saveFile("list-receipt.txt", "text/plain", receipt)}
          >
            {text.saveListReceipt}
          </button>
        )}
      </p>
    </section>
  );
}

type CheckProps = Props & {
  ballot: Api["BallotView"];
  seen: Sighting;
  isDrawn: boolean;
};

function Check({ release, items, ballot, seen, isDrawn }: CheckProps) {
  const [verdict, setVerdict] = useState<Verdict>();
  const [progress, setProgress] = useState(0);
  const { isBusy, problem, run } = useAction();
  const { id } = release;
  const lotteryHash = announcedHash(release);
  const sale = { ...release, ballot, ...(lotteryHash && { lotteryHash }) };
  const wines = itemsOf<{ productId: string }>(release).map(({ productId }, index) => {
    const item = items.find((it) => it.productId === productId);
    return item ? titleOf(item.wine) : String(index + 1);
  });
  // The links in the emails have their receipts in the fragment, which the shop does not receive.
  const linked = new URLSearchParams(location.hash.slice(1)).get("receipt") ?? "";

  const check = (submit: SubmitEvent) => {
    submit.preventDefault();
    const pasted = new FormData(submit.currentTarget as HTMLFormElement).get("receipt");
    void run(async () => {
      setVerdict(undefined);
      setProgress(0);
      const evidence = {
        sale,
        seen,
        receipts: String(pasted).split(/\s+/).filter(Boolean),
        findReceipt: () => ownReceipt(id),
        keys: (await get("/api/sales/receipt-keys"))["keys"] as JsonWebKey[],
        list: download(apiPath("/api/sales/{id}/lots", { id })),
        result: isDrawn ? download(apiPath("/api/sales/{id}/admissions", { id })) : undefined,
        outcomes: download(apiPath("/api/sales/{id}/outcomes", { id })),
        sha256,
      };
      setVerdict(await verifyBallot(evidence, setProgress).catch(asOutage));
    });
  };

  return (
    <>
      <form class="row receipt" onSubmit={check}>
        <div class="field">
          <label for="receipt">{text.receipt}</label>
          <input
            class="input"
            id="receipt"
            name="receipt"
            autocomplete="off"
            spellcheck={false}
            defaultValue={linked}
          />
        </div>
        <button class="button" aria-disabled={isBusy}>
          {releaseTexts.receipt.check}
        </button>
      </form>
      {ballot.entries > LOTS_PER_MEGABYTE && (
        <p>{text.size({ megabytes: Math.ceil(ballot.entries / LOTS_PER_MEGABYTE) })}</p>
      )}
      {isBusy && <progress value={progress} aria-label={text.title} />}
      <Failure of={problem} />
      <div role="status">{verdict && <BallotVerdict of={verdict} wines={wines} />}</div>
    </>
  );
}

const LOTS_PER_MEGABYTE = 4500;

/** Uses the device's clock, because the time of `clock.ts` comes from the shop. */
function firstSighting(
  id: string,
  listHash: string,
  receipt: string | undefined,
): Sighting & { receipt?: string } {
  const key = `list:${id}`;
  const stored = localStorage.getItem(key) ?? JSON.stringify({ listHash, receipt, at: Date.now() });
  localStorage.setItem(key, stored);
  return JSON.parse(stored);
}

/** The kept receipt goes first, because a shop that has deleted a lot returns none. */
async function ownReceipt(id: string) {
  if (!isLoggedIn()) return undefined;
  return (
    storedReceipt(id) ?? (await getIfExists(apiPath("/api/sales/{id}/lots/me", { id })))?.receipt
  );
}

/** Streams a public file. It has no time limit, and no token that tells the shop who is downloading. */
async function* download(path: string) {
  const { ok, body } = await fetch(path, { credentials: "omit" });
  if (!ok) throw new UnavailableError();
  if (!body) return;
  const reader = body.getReader();
  const decoder = new TextDecoder();
  try {
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      yield decoder.decode(piece.value, { stream: true });
    }
  } finally {
    await reader.cancel();
  }
}

/** Browsers report a failed download, of a file or of drand-client, as a `TypeError`. */
function asOutage(error: unknown): never {
  throw error instanceof TypeError ? new UnavailableError() : error;
}
