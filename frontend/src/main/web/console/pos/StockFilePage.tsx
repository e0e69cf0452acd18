import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { number } from "../../common/format";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { Board, Head, Table } from "../Board";
import { FileImport, type ChosenFile } from "../FileImport";
import { clearOutcome, showOutcome } from "../Outcome";
import paths from "../paths.json";
import { Section } from "../Section";
import { useFirstRows } from "../stock/useFirstRows";
import { text } from "../text";
import { instantOf, thisDay } from "../timeInput";
import { affectsCustomers, PosSaleSources } from "./PosSaleSources";

type Result = Api["StockUpdateResult"];

const KINDS = ["SALES", "DELIVERIES", "DIFFERENCES", "COUNT"] as const;
const words = text.pos.file;
const TIMES = {
  SALES: "soldAt",
  DELIVERIES: "deliveredAt",
  DIFFERENCES: "soldAt",
  COUNT: "countedAt",
} as const;

/** Takes the sales, deliveries or count of a till's file, after a preview. */
export function StockFilePage() {
  const [kind, setKind] = useState<(typeof KINDS)[number]>();
  // Only a preview that changes something can be confirmed.
  const [shown, setShown] = useState<{ result: Result; confirm?: () => Promise<void> }>();
  const { isBusy, problem, run } = useAction();
  const reset = () => {
    setShown(undefined);
    clearOutcome();
  };

  const check = async (
    { query, body, headers }: ChosenFile,
    { at, day, reference }: Record<string, string>,
  ) => {
    const options = {
      ...query,
      kind: kind!,
      at: instantOf(at!),
      ...(day && { day }),
      ...(reference && { reference }),
    };
    const send = (preview: boolean) =>
      call("POST", apiPath("/api/products/stock-updates/files", { ...options, preview }), {
        body,
        headers,
      });
    const confirm = async () => {
      setShown({ result: await send(false) });
      showOutcome(words.done);
    };
    const result = await send(true);
    const isNew = result.wines.length > 0 || result.lines.some((it) => it.outcome === "RECORDED");
    setShown(isNew ? { result, confirm } : { result });
  };
  const confirm = shown?.confirm;
  const time = TIMES[kind ?? "SALES"];
  return (
    <Board title={text.areas.stockFile}>
      <Section title={words.title}>
        <FileImport
          columnsPath={(query) => apiPath("/api/products/stock-updates/files/columns", query)}
          label={words.label}
          hint={words.hint}
          fields={words.fields}
          button={text.pos.check}
          action={check}
          onChange={reset}
          inputs={(mapped) =>
            kind &&
            kind !== "COUNT" && (
              <Identity
                key={kind}
                isSales={kind === "SALES"}
                hasReceipts={mapped.includes("receipt")}
                onInput={reset}
              />
            )
          }
          staysOpen
          hasNextStep={!!confirm}
        >
          <fieldset class="stack">
            <legend>{words.kind}</legend>
            {KINDS.map((it) => (
              <label class="check">
                <input
                  type="radio"
                  name="kind"
                  checked={it === kind}
                  onChange={() => {
                    setKind(it);
                    reset();
                  }}
                  required
                />
                <span>{words.kinds[it]}</span>
              </label>
            ))}
          </fieldset>
          {/* The time has no default, because an old count with today's time undoes later sales. */}
          <Field
            name="at"
            type="datetime-local"
            label={words[time]}
            hint={words[`${time}Hint`]}
            onInput={reset}
            required
          />
        </FileImport>
      </Section>
      {shown && (
        <Section title={confirm ? words.preview : words.result}>
          <div class="stack">
            <Changes {...shown.result} />
            <Skipped {...shown.result} />
            <Failure of={problem} />
            {confirm && (
              <div class="row">
                <button
                  class="button primary"
                  type="button"
                  aria-disabled={isBusy}
                  onClick={() => void run(confirm)}
                >
                  {words.record}
                </button>
              </div>
            )}
          </div>
        </Section>
      )}
    </Board>
  );
}

type IdentityProps = { isSales: boolean; hasReceipts: boolean; onInput: () => void };

/** Asks for what tells a corrected file from a new one, if its rows have no receipt numbers. */
function Identity({ isSales, hasReceipts, onInput }: IdentityProps) {
  const hasDay = isSales && !hasReceipts;
  return (
    <>
      {hasDay && (
        <Field
          name="day"
          type="date"
          label={words.day}
          hint={words.dayHint}
          max={thisDay()}
          onInput={onInput}
          required
        />
      )}
      <Field
        name="reference"
        label={hasDay ? words.register : text.reference}
        hint={hasDay ? words.registerHint : words.referenceHint}
        maxLength={100}
        onInput={onInput}
        required={!isSales && !hasReceipts}
      />
    </>
  );
}

function Changes({ lines, wines, replacesFile }: Result) {
  const serious = wines.filter(({ taking }) => affectsCustomers(taking));
  const { shown, more } = useFirstRows([...new Set([...serious, ...wines])]);
  const alreadyRecorded = lines.filter(({ outcome }) => outcome === "ALREADY_RECORDED").length;
  const summary = words.changes({ count: wines.length });
  return (
    <>
      {replacesFile && <p class="notice warning">{words.replaces}</p>}
      <p class={serious.length > 0 ? "notice warning" : "notice"} role="alert">
        {summary} {serious.length > 0 && words.serious({ count: serious.length })}{" "}
        {alreadyRecorded > 0 && words.known({ count: alreadyRecorded })}
      </p>
      {wines.length > 0 && (
        <Table label={summary}>
          <Head titles={[text.wine, words.change, words.takenFrom]} />
          <tbody>
            {shown.map(({ productId, title, change, taking }) => (
              <tr key={productId}>
                <td>
                  <a href={`${paths.stock}/${productId}`}>{title}</a>
                </td>
                <td>{change > 0 ? `+${number(change)}` : number(change)}</td>
                <td class="destination">{taking && <PosSaleSources of={taking} />}</td>
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      {more}
    </>
  );
}

function Skipped({ lines }: Result) {
  const left = lines.filter(
    ({ outcome }) => outcome !== "RECORDED" && outcome !== "ALREADY_RECORDED",
  );
  // A till also sells other goods, whose rows must not hide those that need a correction.
  const { shown, more } = useFirstRows(
    left.toSorted((a, b) => Number(a.outcome === "UNKNOWN") - Number(b.outcome === "UNKNOWN")),
  );
  if (left.length === 0) return null;
  const summary = words.skipped({ count: left.length });
  return (
    <>
      <p class="notice warning">{summary}</p>
      <Table label={summary}>
        <Head titles={[text.fileRow, words.number, text.why]} />
        <tbody>
          {shown.map((it) => (
            <tr key={it.line}>
              <td>{it.line}</td>
              <td>{it.number}</td>
              <td class="destination">
                {it.outcome === "INVALID" && it.unreadable
                  ? words.unreadable[it.unreadable.cause]({ cell: it.unreadable.text })
                  : text.pos.outcomes[it.outcome]}
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
      {more}
    </>
  );
}
