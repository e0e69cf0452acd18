import { useRef, useState } from "preact/hooks";
import { invoiceTexts as text } from "../../messages/later";
import type { BillingAddress } from "../../common/api";
import { BillingFields } from "../../common/BillingFields";
import { user } from "../../common/user";
import { isLoggedIn } from "../../common/session";
import { shop } from "../../common/shop";
import { useLoaded } from "../../common/useLoaded";
import { useFormDraft } from "../checkoutDraft";

/** Returns undefined while the form shows no address fields. */
function addressIn(form: HTMLFormElement) {
  const address = Object.fromEntries(new FormData(form)) as BillingAddress;
  return address.country ? address : undefined;
}

/** Offers a billing address in the checkout. A customer who needs none has nothing to do. */
export function useBillingChoice() {
  const [draft, drafting] = useFormDraft("billingAddress", addressIn);
  const [isWanted, setWanted] = useState(!!draft && !!shop.invoices);
  const form = useRef<HTMLFormElement>(null);
  const address = () => (form.current ? addressIn(form.current) : undefined);
  return {
    fields: shop.invoices && (
      <form class="stack" ref={form} {...drafting} onSubmit={(event) => event.preventDefault()}>
        <label class="check">
          <input type="checkbox" checked={isWanted} onChange={() => setWanted(!isWanted)} />
          <span>{text.wanted}</span>
        </label>
        {isWanted && <ProposedFields typed={draft} />}
      </form>
    ),
    /** The fields may still be loading. */
    reportValidity: () =>
      !isWanted || !form.current || (!!address() && form.current.reportValidity()),
    address,
  };
}

/** The fields wait for the last address, because filling it in later would overwrite what was typed. */
function ProposedFields({ typed: draft }: { typed: BillingAddress | undefined }) {
  const [mayHaveOne] = useState(!draft && isLoggedIn());
  const { data, problem } = useLoaded(mayHaveOne ? "/api/billing-addresses/latest" : undefined);
  if (mayHaveOne && !data && !problem) return <progress aria-label={text.title} />;
  return <BillingFields start={draft ?? data?.address ?? { name: user.get()?.name ?? "" }} />;
}
