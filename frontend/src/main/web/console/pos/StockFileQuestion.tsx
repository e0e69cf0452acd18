import { Failure } from "../../common/Failure";
import { fieldsOf } from "../../common/Field";
import { dayAndTime } from "../../common/format";
import type { Problem } from "../../common/session";
import { useAction } from "../../common/useAction";
import { Section } from "../Section";
import { text } from "../text";

export type Answers = { earlierFile?: "REPLACE" | "ADD"; dayOfCount?: "BEFORE" | "AFTER" };
export type Question = { reason: Problem; answer: (answers: Answers) => Promise<void> };

const words = text.pos.file;

/** Whether the server has refused a file until the merchant answers a question. */
export const isQuestion = ({ code }: Problem) =>
  code === "DAY_HAS_FILE" || code === "COUNTED_THAT_DAY";

/** No answer is preselected, because either can make the stock wrong. */
export function StockFileQuestion({ reason, answer }: Question) {
  const { isBusy, problem, run } = useAction();
  const name = reason.code === "DAY_HAS_FILE" ? "earlierFile" : "dayOfCount";
  const submit = (event: SubmitEvent) => {
    const answers = fieldsOf(event);
    void run(() => answer(answers));
  };
  return (
    <Section title={words.preview}>
      <form class="stack" onSubmit={submit}>
        <fieldset class="stack">
          <legend>
            <span role="alert">
              {name === "earlierFile"
                ? words.earlierFile
                : words.dayOfCount({ time: dayAndTime(reason.countedAt!) })}
            </span>
          </legend>
          {Object.entries(words[`${name}Answers`]).map(([value, label]) => (
            <label class="check">
              <input type="radio" name={name} value={value} required />
              <span>{label}</span>
            </label>
          ))}
        </fieldset>
        <Failure of={problem} />
        <div class="row">
          <button class="button primary" aria-disabled={isBusy}>
            {words.continue}
          </button>
        </div>
      </form>
    </Section>
  );
}
