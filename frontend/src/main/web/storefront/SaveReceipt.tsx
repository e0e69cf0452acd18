import type { PathFor } from "../common/apiPath";
import { Failure } from "../common/Failure";
import { saveFile } from "../common/saveFile";
import { get } from "../common/session";
import { shop } from "../common/shop";
import { useAction } from "../common/useAction";

type Props = {
  path: PathFor<"GET", { receipt: string }>;
  /** Returns the receipt that this browser has kept, which goes before that of the shop. */
  stored?: () => string | undefined;
  label: string;
  /** Is shown if the customer has no such receipt. */
  none: string;
};

/** Saves a signed receipt. It is fetched only on a click, because thousands see this button at once. */
export function SaveReceipt({ path, stored, label, none }: Props) {
  const { isBusy, problem, run } = useAction();
  const save = async () => {
    const receipt = stored?.() ?? (await get(path)).receipt;
    saveFile(`${shop.shopName}-receipt.txt`, "text/plain", receipt);
  };
  return (
    <>
      <button class="link" type="button" aria-disabled={isBusy} onClick={() => void run(save)}>
        {label}
      </button>
      {problem?.status === 404 ? <p role="alert">{none}</p> : <Failure of={problem} />}
    </>
  );
}
