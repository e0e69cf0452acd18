import { useState } from "preact/hooks";
import type { Api, SaleEvent } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { getIfExists } from "../../common/getIfExists";
import { announcedHash } from "../../common/lottery";
import { Away, get, isLoggedIn } from "../../common/session";
import { useAction } from "../../common/useAction";
import { titleOf } from "../../common/wineTexts";
import { proofTexts as text, releaseTexts } from "../../messages/later";
import type { OfferItem } from "../offer/OfferProps";
import { doubtAbout, verifyBallot, type Sighting, type Verdict } from "./verifyBallot";

type Props = { release: SaleEvent; items: OfferItem[] };

/** Checks a ballot in the browser. The list can be large, so it is downloaded only on a click. */
export function BallotProof({ release, items }: Props) {
  const { id, ballot } = release;
  if (!ballot?.listHash || !ballot.listClosedAt) return null;
  const seen = firstSighting(id, ballot.listHash);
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
        <a href={apiPath("/api/events/{id}/lots", { id })} download="lots.ndjson">
          {releaseTexts.lot.download}
        </a>
        {isDrawn && (
          <a href={apiPath("/api/events/{id}/admissions", { id })} download="admissions.ndjson">
            {text.downloadResult}
          </a>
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
  const wines = (release.items ?? [release]).map((it) => it.productId);
  const lotteryHash = announcedHash(release);

  const check = (submit: SubmitEvent) => {
    submit.preventDefault();
    const pasted = new FormData(submit.currentTarget as HTMLFormElement).get("receipt");
    void run(async () => {
      setVerdict(undefined);
      setProgress(0);
      const receipt = String(pasted).trim() || (await ownReceipt(id));
      const keys = (await get("/api/events/receipt-keys"))["keys"] as JsonWebKey[];
      const list = download(apiPath("/api/events/{id}/lots", { id }));
      const result = isDrawn ? download(apiPath("/api/events/{id}/admissions", { id })) : undefined;
      const evidence = { id, ballot, wines, lotteryHash, seen, receipt, keys, list, result };
      setVerdict(await verifyBallot(evidence, setProgress).catch(asOutage));
    });
  };

  return (
    <>
      <form class="row receipt" onSubmit={check}>
        <div class="field">
          <label for="receipt">{text.receipt}</label>
          <input class="input" id="receipt" name="receipt" autocomplete="off" spellcheck={false} />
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
      <div role="status">{verdict && <Result of={verdict} wines={wines} items={items} />}</div>
    </>
  );
}

const LOTS_PER_MEGABYTE = 4500;

type ResultProps = { of: Verdict; wines: string[]; items: OfferItem[] };

function Result({ of: verdict, wines, items }: ResultProps) {
  if (!verdict.isRight) {
    const reasons = { ...releaseTexts.receipt.wrong, ...text.wrong };
    return <p class="notice danger">{reasons[verdict.because]}</p>;
  }
  const { lots, excluded, own, places, doubt } = verdict;
  return (
    <div class="notice success stack">
      <p>{text.listRight({ lots, excluded })}</p>
      <p>{own ? (own.state === "ENTERED" ? text.entered : text.excluded) : text.noReceipt}</p>
      {own && (
        <ul>
          {own.units.map((asked, index) => {
            const item = items.find((it) => it.productId === wines[index]);
            const wine = item ? titleOf(item.wine) : String(index + 1);
            const place = places?.find((it) => it.productId === wines[index]);
            return (
              asked > 0 && (
                <li>
                  {text.asked({ wine, asked })} {place && text.place(place)}
                </li>
              )
            );
          })}
        </ul>
      )}
      {places && (
        <p>
          <strong>{text.drawRight}</strong> {doubt ? text.doubt[doubt] : text.notSteered}
        </p>
      )}
    </div>
  );
}

/** Uses the device's clock, because the time of `clock.ts` comes from the shop. */
function firstSighting(id: string, listHash: string): Sighting {
  const key = `list:${id}`;
  const stored = localStorage.getItem(key) ?? JSON.stringify({ listHash, at: Date.now() });
  localStorage.setItem(key, stored);
  return JSON.parse(stored);
}

async function ownReceipt(id: string) {
  if (!isLoggedIn()) return undefined;
  return (await getIfExists(apiPath("/api/events/{id}/lots/me", { id })))?.receipt;
}

/** Streams a public file. It has no time limit, and no token that tells the shop who is asking. */
async function* download(path: string) {
  const { ok, body } = await fetch(path, { credentials: "omit" });
  if (!ok || !body) throw new Away();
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
  throw error instanceof TypeError ? new Away() : error;
}
