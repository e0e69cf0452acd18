import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { number } from "../../common/format";
import { call, problemOf } from "../../common/session";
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
import { isQuestion, StockFileQuestion, type Answers, type Question } from "./StockFileQuestion";

type Result = Api["StockUpdateResult"];

const KINDS = ["SALES", "DELIVERIES", "DIFFERENCES", "COUNT"] as const;
type Kind = (typeof KINDS)[number];
const words = text.pos.file;
const TIMES = {
  SALES: "soldAt",
  DELIVERIES: "deliveredAt",
  DIFFERENCES: "soldAt",
  COUNT: "countedAt",
} as const;

/** Takes the sales, deliveries or count of a till's file, after a preview. */
export function StockFilePage() {
  const [kind, setKind] = useState<Kind>();
  // Only a preview that changes something can be confirmed.
  const [shown, setShown] = useState<{ result: Result; confirm?: () => Promise<void> }>();
  const [question, setQuestion] = useState<Question>();
  const { isBusy, problem, run } = useAction();
  const reset = () => {
    setQuestion(undefined);
    setShown(undefined);
    clearOutcome();
  };

  const check = async (file: ChosenFile, inputs: Record<string, string>, answers: Answers = {}) => {
    const { query, body, headers } = file;
    const { at, day, reference } = inputs;
    const options = {
      ...query,
      ...answers,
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
    try {
      const result = await send(true);
      const isNew = result.wines.length > 0 || result.lines.some((it) => it.outcome === "RECORDED");
      setQuestion(undefined);
      setShown(isNew ? { result, confirm } : { result });
    } catch (error) {
      const reason = problemOf(error);
      if (!isQuestion(reason)) throw error;
      setShown(undefined);
      setQuestion({ reason, answer: (it) => check(file, inputs, { ...answers, ...it }) });
    }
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
            kind && <Identity key={kind} kind={kind} mapped={mapped} onInput={reset} />
          }
          staysOpen
          hasNextStep={!!confirm || !!question}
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
      {question && <StockFileQuestion key={question.reason.code} {...question} />}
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

type IdentityProps = { kind: Kind; mapped: string[]; onInput: () => void };

/** Asks for what tells a corrected file from a new one, as far as its columns do not. */
function Identity({ kind, mapped, onInput }: IdentityProps) {
  if (kind === "COUNT") {
    const hasUnused = ["receipt", "date", "time"].some((it) => mapped.includes(it));
    return hasUnused ? <p class="notice warning">{words.countHasOneTime}</p> : null;
  }
  const isSales = kind === "SALES";
  const hasReceipts = mapped.includes("receipt");
  const hasDay = isSales && !hasReceipts;
  return (
    <>
      {(hasDay || (isSales && !mapped.includes("date"))) && (
        <Field
          name="day"
          type="date"
          label={hasDay ? words.day : words.optionalDay}
          hint={hasDay ? words.dayHint : words.optionalDayHint}
          max={thisDay()}
          onInput={onInput}
          required={hasDay}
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
