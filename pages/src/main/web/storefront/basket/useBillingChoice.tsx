import { useRef, useState } from "preact/hooks";
import { invoiceTexts as text } from "../../messages/later";
import type { BillingAddress } from "../../common/api";
import { BillingFields } from "../../common/BillingFields";
import { member } from "../../common/member";
import { isLoggedIn } from "../../common/session";
import { shop } from "../../common/shop";
import { useLoaded } from "../../common/useLoaded";

/**
 * Offers a billing address in the checkout. A customer who needs none has nothing to do.
 *
 * @param typed the address of a purchase that was interrupted
 */
export function useBillingChoice(typed: BillingAddress | undefined) {
  const [isWanted, setWanted] = useState(!!typed && !!shop.invoices);
  const form = useRef<HTMLFormElement>(null);
  const address = () =>
    isWanted ? (Object.fromEntries(new FormData(form.current!)) as BillingAddress) : undefined;
  return {
    fields: shop.invoices && (
      <form class="stack" ref={form} onSubmit={(event) => event.preventDefault()}>
        <label class="check">
          <input type="checkbox" checked={isWanted} onChange={() => setWanted(!isWanted)} />
          <span>{text.wanted}</span>
        </label>
        {isWanted && <ProposedFields typed={typed} />}
      </form>
    ),
    /** The fields may still be loading. */
    reportValidity: () => !isWanted || (!!address()?.country && form.current!.reportValidity()),
    address,
  };
}

/** The fields wait for the last address, because filling it in later would overwrite what was typed. */
function ProposedFields({ typed }: { typed: BillingAddress | undefined }) {
  const [mayHaveOne] = useState(!typed && isLoggedIn());
  const { data, problem } = useLoaded(mayHaveOne ? "/api/billing-addresses/latest" : undefined);
  if (mayHaveOne && !data && !problem) return <progress aria-label={text.title} />;
  return <BillingFields start={typed ?? data?.address ?? { name: member.get()?.name ?? "" }} />;
}
