import { useId, useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { fill } from "../../messages";
import { Section } from "../Section";
import { text } from "../text";
import { labelOf, meaningOf, valueOf } from "./importCells";
import { useFirstRows } from "./useFirstRows";

type Reading = Api["ColumnReading"];
type Question = Api["ReadingQuestion"];

/** The options that the merchant has chosen, by the ids of their questions. */
export type Answers = Record<string, string>;

type Answering = { answers: Answers; onAnswer: (answers: Answers) => void };

const PRICE_KINDS = ["PRICE_PER", "CASE_SIZE", "VAT"];

const isAboutPrices = ({ kind }: Question) => PRICE_KINDS.includes(kind);

/** Whether the merchant has yet to say what the prices are for, or whether they include VAT. */
export const hasOpenPrices = (readings: Reading[]) =>
  readings.some(({ questions }) =>
    questions.some((it) => isAboutPrices(it) && it.kind !== "CASE_SIZE" && !it.answer),
  );

/** Asks what the prices are for. No title of a column tells that reliably. */
export function PriceQuestions({ of: readings, ...answering }: Answering & { of: Reading[] }) {
  const words = text.wineImport;
  const asked = PRICE_KINDS.flatMap((kind) =>
    readings.flatMap(({ field, questions }) =>
      questions.filter((it) => it.kind === kind).map((question) => ({ field, question })),
    ),
  );
  if (asked.length === 0) return null;
  const title = readings.find(({ field }) => field === "price")?.title;
  return (
    <Section title={words.prices}>
      {title && <p class="soft">{words.fromColumn({ title })}</p>}
      <div class="import-reading">
        <div class="questions">
          {asked.map(({ field, question }) => (
            <Asked key={question.id} field={field} of={question} {...answering} />
          ))}
        </div>
      </div>
      {asked.some(({ question }) => question.kind === "VAT" && question.options.length === 1) && (
        <p class="soft">{words.noVatRate}</p>
      )}
    </Section>
  );
}

/** Shows how each column is read, and asks about what the file leaves open. */
export function ImportReadings({ of: all, ...answering }: Answering & { of: Reading[] }) {
  const words = text.wineImport;
  const readings = all
    .map((it) => ({ ...it, questions: it.questions.filter((asked) => !isAboutPrices(asked)) }))
    .filter((it) => it.lowest || it.questions.length > 0);
  if (readings.length === 0) return null;
  const questions = readings.flatMap((it) => it.questions);
  const open = questions.filter((it) => !it.answer).length;
  const check = questions.length > 0 ? words.checkAnswers : words.checkValues;
  return (
    <Section title={words.readings}>
      <p class={open > 0 ? "notice warning" : "notice"} role="status">
        {open > 0 ? words.openQuestions({ count: open }) : check}
      </p>
      {readings.map((it) => (
        <Column key={`${it.field} ${it.title}`} of={it} {...answering} />
      ))}
    </Section>
  );
}

function Column({ of: reading, ...answering }: Answering & { of: Reading }) {
  const words = text.wineImport;
  const id = useId();
  const { field, title, questions } = reading;
  // The API lists open questions first, but one that is answered here must not move away.
  const [order] = useState(() => questions.map((it) => it.id));
  const { shown, more } = useFirstRows(
    [...questions].sort((a, b) => order.indexOf(a.id) - order.indexOf(b.id)),
  );
  return (
    <div class="import-reading" role="group" aria-labelledby={id}>
      <div>
        <h3 id={id}>{labelOf(field)}</h3>
        {title && <p class="soft">{words.fromColumn({ title })}</p>}
        <p>{rangeOf(field, reading)}</p>
      </div>
      <div class="questions">
        {shown.map((it) => (
          <Asked key={it.id} field={field} of={it} {...answering} />
        ))}
        {more}
      </div>
    </div>
  );
}

function Asked({
  field,
  of: question,
  answers,
  onAnswer,
}: Answering & { field: string; of: Question }) {
  const words = text.wineImport;
  const id = useId();
  const { kind, word = "", rows, options } = question;
  const answer = answers[question.id] ?? question.answer ?? "";
  return (
    <div class={answer ? "field" : "field unanswered"}>
      <label for={id}>
        {fill(words.questions[kind], { word })} <span class="soft">({words.rows({ rows })})</span>
      </label>
      <select
        class="input"
        id={id}
        value={answer}
        onChange={({ currentTarget }) =>
          onAnswer({ ...answers, [question.id]: currentTarget.value })
        }
      >
        {!answer && <option value="">{words.chooseAnswer}</option>}
        {options.map((it) => (
          <option key={it.value} value={it.value}>
            {[
              (field === "heading" && it.value === "NONE"
                ? words.meaningless
                : meaningOf(it.value)) ?? valueOf(field, it.value),
              rangeOf(field, it),
            ]
              .filter(Boolean)
              .join(`${text.colon} `)}
          </option>
        ))}
      </select>
    </div>
  );
}

function rangeOf(field: string, { lowest, highest }: Pick<Reading, "lowest" | "highest">) {
  if (!lowest) return "";
  return lowest === highest
    ? valueOf(field, lowest)
    : text.wineImport.range({ lowest: valueOf(field, lowest), highest: valueOf(field, highest) });
}
