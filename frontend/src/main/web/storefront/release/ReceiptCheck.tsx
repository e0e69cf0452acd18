import { useRef, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { releaseTexts } from "../../messages/later";
import type { Sale } from "../../common/api";
import { milliseconds } from "../../common/format";
import { get, getText, isLoggedIn } from "../../common/session";
import { Failure } from "../../common/Failure";
import { getIfExists } from "../../common/getIfExists";
import { useAction } from "../../common/useAction";
import { user } from "../../common/user";
import { storedReceipt } from "../storedReceipt";
import { claimsOf } from "./signedClaims";
import { verifyAdmission, type Verdict } from "./verifyAdmission";
import { announcedHash } from "../../common/lottery";

/** Verifies a receipt against the published admission log, in the browser and not on the shop's server. */
export function ReceiptCheck({ sale }: { sale: Sale }) {
  const field = useRef<HTMLInputElement>(null);
  const filling = useAction();
  const [verdict, setVerdict] = useState<Verdict>();
  const [isOfOther, setOfOther] = useState(false);
  const { isBusy, problem, run } = useAction();
  const text = releaseTexts.receipt;

  // The receipt is fetched only on a click, because thousands see the release close.
  const fill = () =>
    void filling.run(async () => {
      const receipt = await ownReceipt(sale.id);
      if (field.current) field.current.value = receipt;
    });

  const check = (submit: SubmitEvent) => {
    submit.preventDefault();
    const receipt = new FormData(submit.currentTarget as HTMLFormElement).get("receipt");
    void run(async () => {
      const [log, keySet] = await Promise.all([
        getText(apiPath("/api/sales/{id}/admissions", { id: sale.id })),
        get("/api/sales/receipt-keys"),
      ]);
      // The OpenAPI document leaves the form of the keys to RFC 7517.
      const keys = keySet["keys"] as JsonWebKey[];
      const loadLots = () => getText(apiPath("/api/sales/{id}/lots", { id: sale.id }));
      const found = await verifyAdmission(
        sale.id,
        String(receipt),
        log,
        keys,
        announcedHash(sale),
        loadLots,
      );
      const reader = user.get()?.id;
      setOfOther(found.isRight && !!reader && claimsOf(String(receipt)).sub !== reader);
      setVerdict(found);
    });
  };

  return (
    <section class="stack" aria-labelledby="arrival">
      <h2 id="arrival">{text.title}</h2>
      <p>{text.detail}</p>
      <form class="row receipt" onSubmit={check}>
        <div class="field">
          <label for="receipt">{text.receipt}</label>
          <input
            class="input"
            id="receipt"
            name="receipt"
            autocomplete="off"
            spellcheck={false}
            required
            defaultValue={storedReceipt(sale.id)}
            ref={field}
          />
        </div>
        <button class="button primary" aria-disabled={isBusy}>
          {text.check}
        </button>
      </form>
      {isLoggedIn() && (
        <p>
          <button class="link" type="button" aria-disabled={filling.isBusy} onClick={fill}>
            {text.fill}
          </button>
        </p>
      )}
      {filling.problem?.status === 404 ? (
        <p role="alert">{text.none}</p>
      ) : (
        <Failure of={filling.problem} />
      )}
      <Failure of={problem} />
      <div role="status">
        {verdict &&
          (isOfOther ? <p class="notice warning">{text.otherAccount}</p> : <Result of={verdict} />)}
      </div>
      <p class="row">
        <a
          href={apiPath("/api/sales/{id}/admissions", { id: sale.id })}
          download="admissions.ndjson"
        >
          {text.download}
        </a>
        <a href={apiPath("/api/sales/{id}/lots", { id: sale.id })} download="lots.ndjson">
          {releaseTexts.lot.download}
        </a>
      </p>
    </section>
  );
}

/** Fetches the receipt of the customer's admission, or else that of the lot. */
async function ownReceipt(id: string) {
  const entry = await getIfExists(apiPath("/api/sales/{id}/entries/me", { id }));
  if (entry?.outcome === "ADMITTED" && entry.receipt) return entry.receipt;
  return (await get(apiPath("/api/sales/{id}/lots/me", { id }))).receipt;
}

function Result({ of: verdict }: { of: Verdict }) {
  const text = releaseTexts.receipt;
  if (!verdict.isRight) return <p class="notice danger">{text.wrong[verdict.because]}</p>;
  if ("lot" in verdict) {
    return verdict.lot.state === "DRAWN" ? (
      <p class="notice success">{releaseTexts.lot.drawn({ rank: verdict.rank, of: verdict.of })}</p>
    ) : (
      <p class="notice">{releaseTexts.lot.UNDRAWN}</p>
    );
  }
  return (
    <div class="notice success stack">
      <p>
        <strong>{text.right({ place: verdict.ownAdmission.number })}</strong>
      </p>
      <table class="table">
        <thead>
          <tr>
            <th scope="col">{text.number}</th>
            <th scope="col">{text.arrived}</th>
            <th scope="col">{text.who}</th>
          </tr>
        </thead>
        <tbody>
          {verdict.neighbours.map((admission) => (
            <tr aria-current={admission === verdict.ownAdmission}>
              <td>{admission.number}</td>
              <td>{milliseconds(admission.arrivedAt)}</td>
              <td>
                {admission === verdict.ownAdmission ? (
                  text.you
                ) : (
                  <code>
                    {admission.person.slice(0, 4)}…{admission.person.slice(-4)}
                  </code>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
