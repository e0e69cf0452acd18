import { useId, useState } from "preact/hooks";
import type { Api, Term } from "../../common/api";
import { Field, type Fields } from "../../common/Field";
import { localized } from "../../common/language";
import { text } from "../text";

type Score = Api["Score"];

const SCORES_MAX = 10;
const PREFIX = "score.";

/**
 * Separates the values of [ScoreFields] from the other values of a form. A line without a critic is
 * not a score. The scores are undefined if the form has none of their fields.
 */
export function splitScores(form: Fields): [Score[] | undefined, Fields] {
  const others = Object.entries(form).filter(([name]) => !name.startsWith(PREFIX));
  const lines = Object.keys(form).flatMap(
    (name) => name.match(/^(score\.\d+)\.critic$/)?.[1] ?? [],
  );
  const scores = lines
    .map((line) => ({
      critic: form[`${line}.critic`]!.trim(),
      points: Number(form[`${line}.points`]),
      outOf: Number(form[`${line}.outOf`] || 100),
    }))
    .filter(({ critic }) => critic);
  return [lines.length > 0 ? scores : undefined, Object.fromEntries(others)];
}

/** Shows a row of fields for each score, and an empty row for adding another. */
export function ScoreFields({ scores, critics }: { scores: Score[]; critics: Term[] }) {
  const list = useId();
  // The lines keep their places when the wine is loaded again after a change.
  const [initial] = useState(scores);
  const [filled, setFilled] = useState(scores.length);
  return (
    <>
      {Array.from({ length: Math.min(filled + 1, SCORES_MAX) }, (_, line) => (
        <ScoreLine
          key={line}
          line={line}
          score={initial[line]}
          list={list}
          onCritic={() => setFilled(Math.max(filled, line + 1))}
        />
      ))}
      <p class="soft">{text.scoresHint}</p>
      <datalist id={list}>
        {critics.map((critic) => (
          <option value={localized(critic)} />
        ))}
      </datalist>
    </>
  );
}

type LineProps = { line: number; score: Score | undefined; list: string; onCritic: () => void };

function ScoreLine({ line, score, list, onCritic }: LineProps) {
  const [critic, setCritic] = useState(score?.critic ?? "");
  const [outOf, setOutOf] = useState(String(score?.outOf ?? 100));
  const name = PREFIX + line;
  return (
    <div class="score-fields" role="group" aria-label={text.scoreNumber({ place: line + 1 })}>
      <Field
        name={`${name}.critic`}
        label={text.critic}
        list={list}
        autocomplete="off"
        maxLength={60}
        value={critic}
        onInput={({ currentTarget }) => {
          setCritic(currentTarget.value);
          onCritic();
        }}
      />
      <Field
        name={`${name}.points`}
        label={text.points}
        type="number"
        min={0}
        max={outOf || 100}
        step="0.01"
        defaultValue={score?.points ?? ""}
        required={critic.trim() !== ""}
      />
      <Field
        name={`${name}.outOf`}
        label={text.outOf}
        type="number"
        min={1}
        max={100}
        value={outOf}
        onInput={({ currentTarget }) => setOutOf(currentTarget.value)}
      />
    </div>
  );
}
