import { invoiceTexts as text } from "../messages/later";
import type { BillingAddress, Invoice, Order } from "./api";
import { apiPath, atVersion } from "./apiPath";
import { Failure } from "./Failure";
import { saveFile } from "./saveFile";
import { call, fetchFile } from "./session";
import { useAction } from "./useAction";
import { useLoaded } from "./useLoaded";

const PDF = "application/pdf";

/** The total of a document, which is negative for a credit note. */
export const signedTotal = ({ kind, total }: Invoice) => (kind === "INVOICE" ? total : -total);

export const saveBillingAddress = ({ id }: Pick<Order, "id">, body: BillingAddress) =>
  call("PUT", apiPath("/api/orders/{id}/billing-address", { id }), { body });

/** Loads what an order's invoice shows unless a billing address is given. */
export function useDefaultBilling({ id, fulfilment }: Order, isNeeded: boolean) {
  const path = apiPath("/api/orders/{id}/default-buyer", { id });
  const { data, isLoading } = useLoaded(
    isNeeded ? atVersion(path, JSON.stringify(fulfilment)) : undefined,
  );
  const address: Partial<BillingAddress> = { ...data?.address, name: data?.name ?? "" };
  return { address, isLoading };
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
