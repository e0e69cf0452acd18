import { useEffect, useState } from "preact/hooks";
import { proofTexts as text } from "../../messages/later";
import { storeFirstReceipt, storeReceipt, storedReceipt } from "../storedReceipt";
import { LotReceipt } from "../release/InLottery";
import { claimsOf } from "../release/signedClaims";

/** The shop signs an entry anew for each response, so only the claims can be compared. */
function entryIn(receipt: string | undefined) {
  const claims = receipt && claimsOf(receipt);
  return claims && JSON.stringify([claims.items, claims.acceptsFewer]);
}

/** @param shown the receipt of the entry that the shop shows now; absent if it shows none */
export function ContradictedEntry({ sale, shown }: { sale: string; shown: string | undefined }) {
  const [isContradicted, setContradicted] = useState(false);
  useEffect(() => {
    // The entry may have been made on another device.
    storeFirstReceipt(sale, shown);
    setContradicted(entryIn(storedReceipt(sale)) !== entryIn(shown));
  }, [sale, shown]);
  if (!isContradicted) return null;

  const accept = () => {
    storeReceipt(sale, shown);
    setContradicted(false);
  };
  return (
    <div class="notice danger stack" role="alert">
      <p>{shown ? text.entryChanged : text.entryMissing}</p>
      <LotReceipt sale={sale} />
      <p>
        <button class="link" type="button" onClick={accept}>
          {text.itWasMe}
        </button>
      </p>
    </div>
  );
}
