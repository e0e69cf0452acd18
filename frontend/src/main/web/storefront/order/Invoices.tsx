import { useState } from "preact/hooks";
import { invoiceTexts as text } from "../../messages/later";
import type { BillingAddress, Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { BillingFields, billingLine } from "../../common/BillingFields";
import { Change, Summary } from "../../common/Change";
import { Failure } from "../../common/Failure";
import { date, money } from "../../common/format";
import {
  useDefaultBilling,
  InvoiceFile,
  saveBillingAddress,
  signedTotal,
} from "../../common/invoices";
import { useLoaded } from "../../common/useLoaded";

/**
 * The invoices, credit notes and billing address of an order. They are loaded when they are folded
 * out, so that the winners of a release send no further request.
 */
export function Invoices({ order }: { order: Order }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <Summary title={text.title} />
      {isOpen && <Unfolded order={order} />}
    </details>
  );
}

function Unfolded({ order }: { order: Order }) {
  const { data, problem, reload } = useLoaded(
    apiPath("/api/orders/{id}/invoices", { id: order.id }),
    ({ pending }) => (pending ? 2_000 : 15_000),
  );
  const latest = useLoaded("/api/billing-addresses/latest");
  const byDefault = useDefaultBilling(order, true);
  if (problem) return <Failure of={problem} />;
  if (!data || !(latest.data ?? latest.problem) || byDefault.isLoading)
    return <progress aria-label={text.title} />;
  const { invoices, pending, billingAddress, addressChangeable } = data;
  const isIssued = invoices.length > 0;
  return (
    <div class="stack">
      {isIssued && (
        <ul class="stack">
          {invoices.map((it) => (
            <li key={it.id}>
              <InvoiceFile of={it} />
              <p class="soft">
                {date(it.issuedAt)}, {money(signedTotal(it))}
              </p>
            </li>
          ))}
        </ul>
      )}
      <p class="soft" role="status">
        {pending ? text.pending : !isIssued && (addressChangeable ? text.afterPayment : text.none)}
      </p>
      {billingAddress && <p>{text.billedTo({ address: billingLine(billingAddress) })}</p>}
      {addressChangeable ? (
        <Change
          title={billingAddress ? text.change : text.give}
          button={text.save}
          successMessage={text.saved}
          action={async (fields) => {
            await saveBillingAddress(order, fields as BillingAddress);
            await reload();
          }}
        >
          {isIssued && <p class="soft">{text.reissue}</p>}
          <BillingFields start={billingAddress ?? latest.data?.address ?? byDefault.address} />
        </Change>
      ) : (
        isIssued && <p class="soft">{text.askUs}</p>
      )}
    </div>
  );
}
