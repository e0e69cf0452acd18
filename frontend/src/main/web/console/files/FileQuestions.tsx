import { useId } from "preact/hooks";
import type { Api } from "../../common/api";
import { locale } from "../../common/format";
import { text } from "../text";
import { lettersOf, type Column } from "./choice";

type RowGroupsProps = { of: Column[]; onSkip: (id: string, skip: boolean) => void };

/** Any such column may be a status, so the merchant says whether all of its groups count. */
export function RowGroups({ of: columns, onSkip }: RowGroupsProps) {
  const words = text.files.groups;
  if (columns.length === 0) return null;
  return (
    <fieldset class="file-step row-groups">
      <legend>{words.title}</legend>
      <p class="soft">{words.detail}</p>
      {columns.map(({ number, title, groups }) => (
        <fieldset key={number}>
          <legend>{title || lettersOf(number)}</legend>
          {groups.map(({ id, value, anyValue, rows, skip }) => (
            <label class="check" key={id}>
              <input
                type="checkbox"
                checked={skip}
                onChange={({ currentTarget }) => onSkip(id, currentTarget.checked)}
              />
              <span>
                {anyValue ? words.anyValue({ value }) : value || words.empty}{" "}
                <span class="soft">({text.wineImport.rows({ rows })})</span>
              </span>
            </label>
          ))}
        </fieldset>
      ))}
    </fieldset>
  );
}

/** A separator between thousands would make the answers as ambiguous as the question. */
const plain = new Intl.NumberFormat(locale, { useGrouping: false }).format;

type Question = Api["QuantityQuestion"];

type QuantityProps = { of: Question; onAnswer: (answered: Question) => void };

/** Asks what a quantity such as `3.000` means, and shows both readings as numbers. */
export function QuantityQuestion({ of: question, onAnswer }: QuantityProps) {
  const id = useId();
  const words = text.files.quantity;
  const readings = { POINT: question.withPoint, COMMA: question.withComma };
  return (
    <fieldset class="file-step">
      <legend>{words.question({ example: question.example })}</legend>
      {(["POINT", "COMMA"] as const).map((answer) => (
        <label class="check" key={answer}>
          <input
            type="radio"
            name={id}
            required
            checked={answer === question.answer}
            onChange={() => onAnswer({ ...question, answer })}
          />
          <span>{words[answer]({ value: plain(readings[answer]) })}</span>
        </label>
      ))}
    </fieldset>
  );
}
