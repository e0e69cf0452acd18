import { invoiceTexts as text } from "../messages/later";
import { isSameName } from "./address";
import type { BillingAddress, Invoice, Order } from "./api";
import { apiPath } from "./apiPath";
import { Failure } from "./Failure";
import { saveFile } from "./saveFile";
import { call, fetchFile } from "./session";
import { useAction } from "./useAction";

const PDF = "application/pdf";

/** The total of a document, which is negative for a credit note. */
export const signedTotal = ({ kind, total }: Invoice) => (kind === "INVOICE" ? total : -total);

export const saveBillingAddress = ({ id }: Pick<Order, "id">, body: BillingAddress) =>
  call("PUT", apiPath("/api/orders/{id}/billing-address", { id }), { body });

/** The address that an order's invoice has unless a billing address is given. */
export function defaultBilling({ fulfilment }: Order, name = ""): Partial<BillingAddress> {
  const address = fulfilment?.address;
  return { ...(address && isSameName(address.recipient, name) && address), name };
}

/** The name of a document, as a button that saves its PDF. */
export function InvoiceFile({ of: { id, kind, number, erased } }: { of: Invoice }) {
  const { isBusy, problem, run } = useAction();
  const name = text.kinds[kind]({ number });
  const save = async () =>
    saveFile(
      `${number}.pdf`,
      PDF,
      await fetchFile("GET", apiPath("/api/invoices/{id}/pdf", { id }), PDF),
    );
  if (erased) return <>{name}</>;
  return (
    <>
      <button class="link" type="button" aria-disabled={isBusy} onClick={() => void run(save)}>
        {name}
      </button>
      <Failure of={problem} />
    </>
  );
}
