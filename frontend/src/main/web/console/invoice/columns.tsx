import type { Invoice } from "../../common/api";
import { date, money } from "../../common/format";
import { InvoiceFile, signedTotal } from "../../common/invoices";
import { text } from "../text";

const words = text.invoices;

/** The columns that all lists of invoices and credit notes have. */
export const INVOICE_COLUMNS = [
  { title: words.document, cell: (it: Invoice) => <InvoiceFile of={it} /> },
  { title: words.date, cell: ({ issuedAt }: Invoice) => date(issuedAt) },
  {
    title: words.buyer,
    cell: ({ buyer, missingLetters }: Invoice) => (
      <>
        {buyer ?? words.erased}{" "}
        {missingLetters && (
          <span class="badge warning">{words.missingLetters({ letters: missingLetters })}</span>
        )}
      </>
    ),
  },
  { title: text.reason, cell: ({ reason }: Invoice) => words.reasons[reason] },
  { title: text.total, cell: (it: Invoice) => money(signedTotal(it)), isAmount: true },
];
