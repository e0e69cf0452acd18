import { useEffect, useId, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { Field } from "../../common/Field";
import { day, money, time } from "../../common/format";
import { itemsOf } from "../../common/sales";
import { call, get, problemOf, type Problem } from "../../common/session";
import { useAction } from "../../common/useAction";
import { Action } from "../Action";
import type { Allocation, AllocationItem, CheckedRow, ListedShare } from "../api";
import { Table } from "../Board";
import { FileFailure } from "../FileFailure";
import { FileImport, type ChosenFile } from "../FileImport";
import { WineTitle } from "../release/ItemTable";
import { text } from "../text";
import { CreateAccounts, ListFromGroup } from "./ListFromCustomers";
import { isRunning } from "./isRunning";
import { WineColumns } from "./Shares";

const DEBOUNCE_MILLIS = 400;
const CSV = { "Content-Type": "text/csv" };

const cellOf = (it: string) => (it.includes('"') ? `"${it.replaceAll('"', '""')}"` : it);

const lineOf = ({ email, quantities = [] }: Pick<CheckedRow, "email" | "quantities">) =>
  [cellOf(email), ...quantities].join("\t");

/** Returns the labels of a file's fields, which are `quantity`, `quantity2` and so on. */
const quantityFields = (items: AllocationItem[]) =>
  Object.fromEntries(
    items.map(({ productId }, index) => [
      index === 0 ? "quantity" : `quantity${index + 1}`,
      items.length > 1 ? <WineTitle id={productId} /> : text.bottles,
    ]),
  );

type Props = { allocation: Allocation; shares: ListedShare[]; saved: () => Promise<unknown> };

/**
 * Edits the list of customers as text, which staff paste, upload or have suggested. The list is
 * checked before any offer is sent.
 */
export function ListEditor({ allocation, shares, saved }: Props) {
  const [list, setList] = useState(() =>
    shares
      .flatMap(({ email, ...row }) =>
        email && !row.removed
          ? lineOf({ email, quantities: itemsOf(row).map((it) => it.quantity) })
          : [],
      )
      .join("\n"),
  );
  const [round, setRound] = useState(0);
  const checked = useChecked(allocation.id, list, round);
  const id = useId();
  const wines = itemsOf(allocation).length;
  const words = text.allocation;

  const suggest = async ({ months, perCustomer }: Record<string, string>) => {
    const query = { months: Number(months), perCustomer: Number(perCustomer) };
    const { rows } = await get(
      apiPath("/api/sales/{id}/allocations/suggestion", { id: allocation.id, ...query }),
    );
    const lines = rows.map((it) => `${lineOf(it)}\t${money(it.spent)}`);
    setList((wines > 1 ? rows.map(lineOf) : [words.suggestedHeader, ...lines]).join("\n"));
  };

  const takeFile = async ({ query, body, headers }: ChosenFile) => {
    const preview = apiPath("/api/sales/{id}/allocations/preview", {
      id: allocation.id,
      ...query,
    });
    const { rows } = await call("POST", preview, { body, headers });
    setList(rows.map(lineOf).join("\n"));
  };

  return (
    <div class="list-editor">
      <div class="stack">
        <div class="field">
          <label for={id}>{words.paste}</label>
          <textarea
            class="input"
            id={id}
            rows={10}
            spellcheck={false}
            aria-describedby={`${id}-hint`}
            placeholder={`kim@example.com${"\t3".repeat(wines)}\nlee@example.com${"\t1".repeat(wines)}`}
            value={list}
            onInput={({ currentTarget }) => setList(currentTarget.value)}
          />
          <p class="hint" id={`${id}-hint`}>
            {wines > 1 ? words.pasteWinesHint({ wines }) : words.pasteHint}
          </p>
        </div>
        <FileImport
          columnsPath={(query) =>
            apiPath("/api/sales/{id}/allocations/columns", { id: allocation.id, ...query })
          }
          label={words.upload}
          hint={words.uploadHint}
          fields={{ email: text.address, ...quantityFields(itemsOf(allocation)) }}
          button={words.useFile}
          action={takeFile}
        />
        <div class="actions">
          <ListFromGroup wines={wines} setList={setList} />
          <Action title={words.suggest} button={words.suggestNow} action={suggest}>
            <p class="soft">{words.suggestRule}</p>
            <Field
              name="months"
              type="number"
              min={1}
              max={120}
              label={words.months}
              defaultValue="24"
              required
            />
            <Field
              name="perCustomer"
              type="number"
              min={1}
              max={999}
              label={words.most}
              defaultValue="6"
              required
            />
          </Action>
        </div>
      </div>
      <div class="stack">
        <FileFailure of={checked.problem} />
        {checked.rows && <CreateAccounts rows={checked.rows} created={() => setRound(round + 1)} />}
        {checked.rows && (
          <Preview allocation={allocation} shares={shares} rows={checked.rows} saved={saved} />
        )}
      </div>
    </div>
  );
}

/**
 * Returns the checked list. It returns nothing while the last response is about an earlier text, so
 * that staff cannot save a list other than the one they see.
 *
 * @param round the same list is checked again when this changes
 */
function useChecked(id: string, list: string, round: number) {
  const [answer, setResult] = useState<{ of: string; rows?: CheckedRow[]; problem?: Problem }>();
  useEffect(() => {
    if (!list.trim()) return;
    let isCurrent = true;
    const check = async () => {
      try {
        const { rows } = await call(
          "POST",
          apiPath("/api/sales/{id}/allocations/preview", { id }),
          {
            body: list,
            headers: CSV,
          },
        );
        return { rows };
      } catch (error) {
        return { problem: problemOf(error) };
      }
    };
    const timer = setTimeout(async () => {
      const result = await check();
      if (isCurrent) setResult({ of: list, ...result });
    }, DEBOUNCE_MILLIS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [id, list, round]);
  return answer?.of === list ? answer : { rows: undefined, problem: undefined };
}

function Preview({ allocation, shares, rows, saved }: Props & { rows: CheckedRow[] }) {
  const { isBusy, problem, run } = useAction();
  const words = text.allocation;
  const good = rows.filter(({ error }) => !error);
  const invalid = rows.filter(({ error }) => error);
  const items = itemsOf(allocation);
  const sums = items.flatMap((item, index) =>
    isRunning(item)
      ? {
          productId: item.productId,
          sum: good.reduce((all, { quantities }) => all + (quantities?.[index] ?? 0), 0),
          most: item.quantity - (item.totals?.grantedManually ?? 0),
        }
      : [],
  );
  const fits = sums.every(({ sum, most }) => sum <= most);
  const listed = new Set(good.map(({ customerId }) => customerId));
  const dropped = shares.filter(
    (it) => it.email && !it.removed && !listed.has(it.customerId),
  ).length;
  const isOpen = allocation.status === "OPEN";
  const save = async () => {
    // The list is sent as text, because as JSON a list that passed the preview could be too large
    // for a request.
    const body = good.map(lineOf).join("\n");
    await call("PUT", apiPath("/api/sales/{id}/allocations", { id: allocation.id }), {
      body,
      headers: CSV,
    });
    await saved();
  };

  return (
    <>
      <div role="status" class={`notice ${fits ? "success" : "danger"}`}>
        <div>
          {sums.map(({ productId, sum, most }) => (
            <p key={productId}>
              {items.length > 1 && (
                <>
                  <WineTitle id={productId} />
                  {text.colon}{" "}
                </>
              )}
              {words.sum({ customers: good.length, sum, most })}{" "}
              {sum > most && <strong>{words.tooMany({ count: sum - most })}</strong>}
            </p>
          ))}
        </div>
      </div>
      {invalid.length > 0 && (
        <p class="notice danger">{words.skipped({ count: invalid.length })}</p>
      )}
      {dropped > 0 && <p class="notice danger">{words.dropped({ count: dropped })}</p>}
      <Table label={words.preview}>
        <thead>
          <tr>
            <th scope="col" class="amount">
              {words.row}
            </th>
            <th scope="col">{text.address}</th>
            <th scope="col">{text.customer}</th>
            <WineColumns items={items} />
          </tr>
        </thead>
        <tbody>
          {[...invalid, ...good].map(({ row, email, name, quantities, error }) => (
            <tr key={row}>
              <td class="amount">{row}</td>
              <td>{email}</td>
              <td>{error ? <span class="badge danger">{words.faults[error]}</span> : name}</td>
              {items.map((_, index) => (
                <td class="amount">{quantities?.[index]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </Table>
      <FileFailure of={problem} />
      {fits && good.length > 0 && (
        <div class="row">
          <button
            class="button primary"
            type="button"
            aria-disabled={isBusy}
            onClick={() => void run(save)}
          >
            {isOpen ? words.send : words.save}
          </button>
          <span class="soft">
            {isOpen
              ? words.sendDetail
              : words.sentAt({ day: day(allocation.startsAt), time: time(allocation.startsAt) })}
          </span>
        </div>
      )}
    </>
  );
}
