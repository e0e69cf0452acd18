import { invoiceTexts } from "../../messages/later";
import type { BillingAddress, Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { BillingFields, billingLine } from "../../common/BillingFields";
import { saveBillingAddress, useDefaultBilling } from "../../common/invoices";
import { useLoaded } from "../../common/useLoaded";
import { Action } from "../Action";
import { Table } from "../Board";
import { Section } from "../Section";
import { text } from "../text";
import { INVOICE_COLUMNS } from "./columns";

const words = text.invoices;

/** The invoices and credit notes of an order, and its billing address. */
export function OrderInvoices({ order }: { order: Order }) {
  const { data, reload } = useLoaded(
    apiPath("/api/orders/{id}/invoices", { id: order.id }),
    ({ pending }) => (pending ? 2_000 : 10_000),
  );
  const byDefault = useDefaultBilling(order, !!data?.addressChangeable && !data.billingAddress);
  if (!data) return null;
  const { invoices, pending, billingAddress, addressChangeable } = data;
  if (invoices.length === 0 && !pending && !addressChangeable) return null;
  return (
    <Section
      title={text.areas.invoices}
      aside={
        addressChangeable && (
          <Action
            title={invoiceTexts.change}
            button={invoiceTexts.save}
            successMessage={invoiceTexts.saved}
            action={async (fields) => {
              await saveBillingAddress(order, fields as BillingAddress);
              await reload();
            }}
          >
            {invoices.length > 0 && <p>{words.reissue}</p>}
            <BillingFields
              key={JSON.stringify(billingAddress ?? byDefault.address)}
              start={billingAddress ?? byDefault.address}
            />
          </Action>
        )
      }
    >
      {billingAddress && <p>{invoiceTexts.billedTo({ address: billingLine(billingAddress) })}</p>}
      {invoices.length > 0 && (
        <Table label={text.areas.invoices}>
          <thead>
            <tr>
              {INVOICE_COLUMNS.map(({ title, isAmount }) => (
                <th scope="col" class={isAmount ? "amount" : ""}>
                  {title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {invoices.map((it) => (
              <tr key={it.id}>
                {INVOICE_COLUMNS.map(({ cell, isAmount }) => (
                  <td class={isAmount ? "amount" : ""}>{cell(it)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      {(pending || invoices.length === 0) && (
        <p class="soft">{pending ? words.pending : words.afterPayment}</p>
      )}
    </Section>
  );
}
