import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field, fieldsOf } from "../../common/Field";
import { useAction } from "../../common/useAction";
import { download } from "../download";
import { Section } from "../Section";
import { text } from "../text";
import { thisDay } from "../timeInput";

/**
 * From this day of the month on, the form suggests the current month instead of the previous one.
 */
const CLOSING_FROM = 25;

/**
 * Downloads the accounting files of a period. The form starts with the month whose books are due to
 * be closed.
 */
export function Accounts() {
  const { isBusy, problem, run } = useAction();
  const today = new Date(thisDay());
  const nextMonth = today.getUTCMonth() + (today.getUTCDate() >= CLOSING_FROM ? 1 : 0);
  const lastDay = new Date(Date.UTC(today.getUTCFullYear(), nextMonth, 0)).toISOString();
  const save = (event: SubmitEvent) => {
    const { from, until } = fieldsOf<"from" | "until">(event);
    const file = (event.submitter as HTMLButtonElement).value;
    const path =
      file === "orders"
        ? apiPath("/api/orders", { scope: "all", from, until })
        : apiPath("/api/payments/statement", { from, until });
    void run(() => download(path, `${file}-${from}-${until}.xlsx`));
  };
  return (
    <Section title={text.accounts}>
      <form class="stack" onSubmit={save}>
        <p class="soft">{text.accountsDetail}</p>
        <div class="row">
          <Field
            type="date"
            name="from"
            label={text.firstDay}
            defaultValue={`${lastDay.slice(0, 8)}01`}
            required
          />
          <Field
            type="date"
            name="until"
            label={text.lastDay}
            defaultValue={lastDay.slice(0, 10)}
            required
          />
        </div>
        <div class="row">
          <button class="button" value="payments" aria-disabled={isBusy}>
            {text.paymentsFile}
          </button>
          <button class="button" value="orders" aria-disabled={isBusy}>
            {text.ordersFile}
          </button>
        </div>
        <Failure of={problem} />
      </form>
    </Section>
  );
}
