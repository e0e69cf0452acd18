import { useEffect } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { releaseTexts } from "../../messages/later";
import type { Entry } from "../../common/api";
import { Countdown, useSecondsLeft } from "../../common/Countdown";
import { time } from "../../common/format";
import { storeReceipt, storedReceipt } from "../storedReceipt";
import { LeaveButton } from "../LeaveButton";
import { SaveReceipt } from "../SaveReceipt";
import { StatusPanel } from "../StatusPanel";
import { claimsOf } from "./signedClaims";

const text = releaseTexts.lot;

type Props = {
  sale: string;
  entry: Extract<Entry, { outcome: "IN_LOTTERY" }>;
  /** Is absent for a release of several wines, whose page lists the units by wine. */
  pack?: number;
  reload: () => Promise<unknown>;
};

/** Keeps the first receipt of each draw. Who loses in one tier can get a lot for the next one. */
export function storeLotReceipt(sale: string, receipt: string) {
  const stored = storedReceipt(sale);
  if (!stored || drawOf(stored) < drawOf(receipt)) storeReceipt(sale, receipt);
}

const drawOf = (receipt: string) => Date.parse(claimsOf(receipt).drawAt);

/** The status of a customer who waits for the draw. */
export function InLottery({ sale, entry, pack, reload }: Props) {
  useEffect(() => storeLotReceipt(sale, entry.lotReceipt), [sale, entry.lotReceipt]);
  return (
    <StatusPanel title={text.entered}>
      <Countdown seconds={useSecondsLeft(entry.drawAt)} />
      {pack && (
        <p>
          {text.requested({
            units: messages.units({ count: claimsOf(entry.lotReceipt).units, pack }),
          })}
        </p>
      )}
      <p class="soft">{text.stay({ at: time(entry.drawAt) })}</p>
      <div class="row">
        <LeaveButton
          action={entry.actions?.leave}
          path={apiPath("/api/sales/{id}/entries/me", { id: sale })}
          reload={() => {
            storeReceipt(sale, undefined);
            return reload();
          }}
          text={{ ...text, stay: text.keep }}
        />
      </div>
    </StatusPanel>
  );
}

export const LotReceipt = ({ sale }: { sale: string }) => (
  <div>
    <SaveReceipt
      path={apiPath("/api/sales/{id}/lots/me", { id: sale })}
      stored={() => storedReceipt(sale)}
      label={text.save}
      none={text.none}
    />
    <p class="soft">{text.detail}</p>
  </div>
);
