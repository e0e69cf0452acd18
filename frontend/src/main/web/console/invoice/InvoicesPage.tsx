import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { dayAndTime, number, time } from "../../common/format";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { Board, Head, Table } from "../Board";
import { download } from "../download";
import { OrderLink } from "../order/OrdersPage";
import paths from "../paths.json";
import { Rows } from "../Rows";
import { Runbook } from "../Runbook";
import { Section } from "../Section";
import { may } from "../staff";
import { text } from "../text";
import { thisMinute } from "../timeInput";
import { INVOICE_COLUMNS } from "./columns";
import type { Tasks } from "../tasks";

const words = text.invoices;

const useStatus = () =>
  useLoaded(may("invoices") ? "/api/invoices/status" : undefined, () => 15_000);

/** All invoices and credit notes, what went wrong with them, and the download of a month. */
export function InvoicesPage() {
  const status = useStatus().data;
  return (
    <Board title={text.areas.invoices}>
      {status && !status.enabled && (
        <p class="notice">
          {words.off}{" "}
          {may("invoiceSettings") && (
            <a href={paths.invoiceSettings}>{text.areas.invoiceSettings}</a>
          )}
        </p>
      )}
      {status?.dataLoss && <DataLoss of={status.dataLoss} />}
      {!!status?.failing && <Failures of={status.failures} />}
      {!!status?.withMissingLetters.length && <MissingLetters of={status.withMissingLetters} />}
      <MonthDownload />
      <Rows
        title={words.all}
        path={apiPath("/api/invoices", { size: 50 })}
        idOf={({ id }) => id}
        columns={[
          ...INVOICE_COLUMNS.slice(0, 1),
          { title: text.order, cell: ({ orderId }) => <OrderLink id={orderId} /> },
          ...INVOICE_COLUMNS.slice(1),
        ]}
        none={words.none}
        isPaged
      />
    </Board>
  );
}

/** Lists what staff have to look at, as links. */
export function useInvoiceTasks(): Tasks {
  const status = useStatus();
  const { failing = 0, withMissingLetters = [], dataLoss } = status.data ?? {};
  const labels = [
    failing > 0 && words.tasks.failing({ count: failing }),
    withMissingLetters.length > 0 && words.tasks.letters({ count: withMissingLetters.length }),
    !!dataLoss && words.lost,
  ].filter((label) => label !== false);
  return { links: labels.map((label) => [paths.invoices, label]), sources: [status] };
}

const DataLoss = ({ of: { from, until, lastNumber } }: { of: Api["LostInvoices"] }) => (
  <Section title={words.lost}>
    <p class="notice warning">
      {words.lostDetail({ from: dayAndTime(from), until: dayAndTime(until) })}{" "}
      {lastNumber && words.lastKept({ document: lastNumber })}
    </p>
    <Runbook section="invoices-after-a-data-loss" />
  </Section>
);

const Failures = ({ of: failures }: { of: Api["InvoiceFailure"][] }) => (
  <Section title={words.failures}>
    <p>{words.failuresDetail}</p>
    <Table label={words.failures}>
      <Head titles={[text.order, words.attempts, words.nextAttempt, text.reason]} />
      <tbody>
        {failures.map(({ orderId, attempts, nextAttemptAt, error }) => (
          <tr key={orderId}>
            <td>
              <OrderLink id={orderId} />
            </td>
            <td>{number(attempts)}</td>
            <td>{time(nextAttemptAt)}</td>
            <td lang="en">{error}</td>
          </tr>
        ))}
      </tbody>
    </Table>
    <Runbook section="invoices-not-issued" />
  </Section>
);

const MissingLetters = ({ of: invoices }: { of: Api["InvoiceView"][] }) => (
  <Section title={words.tasks.letters({ count: invoices.length })}>
    <p>{words.lettersDetail}</p>
    <ul>
      {invoices.map(({ id, orderId, missingLetters }) => (
        <li key={id}>
          <OrderLink id={orderId} /> {missingLetters}
        </li>
      ))}
    </ul>
  </Section>
);

/** The form starts with the last month that is over. */
function MonthDownload() {
  const { isBusy, problem, run } = useAction();
  const lastMonth = new Date(`${thisMinute().slice(0, 7)}-01`);
  lastMonth.setUTCDate(0);
  const save = (event: SubmitEvent) => {
    const { month } = fieldsOf<"month">(event);
    void run(() => download(apiPath("/api/invoices/archive", { month }), `invoices-${month}.zip`));
  };
  return (
    <Section title={words.forAccounts}>
      <form class="stack" onSubmit={save}>
        <p class="soft">{words.forAccountsDetail}</p>
        <div class="row">
          <Field
            type="month"
            name="month"
            label={words.month}
            pattern="\d{4}-\d{2}"
            defaultValue={lastMonth.toISOString().slice(0, 7)}
            required
          />
        </div>
        <div class="row">
          <button class="button" aria-disabled={isBusy}>
            {words.download}
          </button>
        </div>
        <Failure of={problem} />
      </form>
    </Section>
  );
}
