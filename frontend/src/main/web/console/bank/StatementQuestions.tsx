import { useEffect, useId, useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { call, type Problem, problemOf } from "../../common/session";
import { FileFailure } from "../FileFailure";
import type { QuestionsProps } from "../FileImport";
import { text } from "../text";

type Question = Api["StatementQuestion"];

const words = text.bank.questions;

/** Returns the parameter `answers` for the values of the form that has the questions. */
export const answersIn = (inputs: Record<string, string>) =>
  Object.entries(inputs)
    .flatMap(([id, answer]) => (answer ? `${id}:${answer}` : []))
    .join(",");

/** Asks what the rows of a spreadsheet mean. Each answer is an input named by its question's ID. */
export function StatementQuestions({
  of: { body, headers, query },
  answers,
  onAnswer,
}: QuestionsProps) {
  const [loaded, setLoaded] = useState<{ questions?: Question[]; problem?: Problem }>({});
  const path = apiPath("/api/bank-statements/questions", query);
  useEffect(() => {
    let isCurrent = true;
    setLoaded({});
    call("POST", path, { body, headers }).then(
      (found) => isCurrent && setLoaded(found),
      (error) => isCurrent && setLoaded({ problem: problemOf(error) }),
    );
    return () => (isCurrent = false);
  }, [path, body, headers]);

  const { questions, problem } = loaded;
  if (problem) return <FileFailure of={problem} />;
  if (!questions) return <p role="status">{text.files.reading}</p>;
  if (questions.length === 0) return null;
  const list = (isRequired: boolean) => (
    <div class="import-reading">
      <div class="questions">
        {questions
          .filter((it) => it.required === isRequired)
          .map((it) => (
            <Asked
              key={it.id}
              of={it}
              answer={answers[it.id] ?? it.answer ?? ""}
              onAnswer={(answer) => onAnswer({ ...answers, [it.id]: answer })}
            />
          ))}
      </div>
    </div>
  );
  return (
    <fieldset class="file-step">
      <legend>{words.title}</legend>
      <p class="soft">{words.detail}</p>
      {questions.some((it) => it.subject === "AMOUNT" && !it.answer) && (
        <p class="notice warning">{words.noDirection}</p>
      )}
      {list(true)}
      {questions.some((it) => !it.required) && (
        <details>
          <summary>{words.ofDebits}</summary>
          {list(false)}
        </details>
      )}
    </fieldset>
  );
}

type AskedProps = { of: Question; answer: string; onAnswer: (answer: string) => void };

function Asked({ of: question, answer, onAnswer }: AskedProps) {
  const id = useId();
  const { required, rows, options } = question;
  return (
    <div class={answer || !required ? "field" : "field unanswered"}>
      <label for={id}>
        {labelOf(question)} <span class="soft">({text.wineImport.rows({ rows })})</span>
      </label>
      <select
        class="input"
        id={id}
        name={question.id}
        required={required}
        value={answer}
        onChange={({ currentTarget }) => onAnswer(currentTarget.value)}
      >
        {!answer && <option value="">{text.wineImport.chooseAnswer}</option>}
        {options.map((it) => (
          <option key={it} value={it}>
            {words.meanings[it]}
          </option>
        ))}
      </select>
    </div>
  );
}

function labelOf({ subject, column, value }: Question) {
  if (subject === "AMOUNT") return words.amount;
  if (subject === "ROW") return value ? words.row({ value }) : words.rowWithoutText;
  return value ? words.value({ column, value }) : words.emptyValue({ column });
}
