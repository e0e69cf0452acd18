import { useRef, useState } from "preact/hooks";
import { apiPath, type ParametersOf } from "../../common/apiPath";
import { fieldsOf } from "../../common/Field";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { ImportFailure } from "../FileFailure";
import type { ChosenFile } from "../FileImport";
import { Section } from "../Section";
import { Choice } from "../settings/controls";
import { text } from "../text";
import { ImportPreview } from "./ImportPreview";
import { hasOpenPrices, ImportReadings, PriceQuestions, type Answers } from "./ImportReadings";

/** Requests a dry run of an import. The result has all that is needed to start that same import. */
export async function previewOf(
  file: ChosenFile,
  options: ParametersOf<"/api/products/imports/preview">,
  answers: Answers,
) {
  const pairs = Object.entries(answers).map((pair) => pair.join(":"));
  const query = { ...options, answers: pairs.join(",") || undefined };
  const { body, headers } = file;
  const preview = await call("POST", apiPath("/api/products/imports/preview", query), {
    body,
    headers,
  });
  return { file, query, answers, preview };
}

export type Previewed = Awaited<ReturnType<typeof previewOf>>;

type Props = {
  first: Previewed;
  answers: Answers;
  onAnswer: (answers: Answers) => void;
  reloadJobs: () => Promise<void>;
  onStart: (id: string) => void;
};

/** Shows the preview of an import anew after each answer, and starts the import. */
export function ImportReview({ first, answers, onAnswer, reloadJobs, onStart }: Props) {
  const words = text.wineImport;
  const [current, setCurrent] = useState(first);
  const newest = useRef(answers);
  const reading = useAction();
  const starting = useAction();
  const { file, query, preview } = current;
  const isOutdated = current.answers !== answers;

  // A large file takes seconds, so the answers that are given meanwhile are sent together.
  const refresh = async () => {
    const next = await previewOf(file, query, newest.current);
    if (next.answers === newest.current) setCurrent(next);
    else await refresh();
  };
  const answer = (all: Answers) => {
    newest.current = all;
    onAnswer(all);
    void reading.run(refresh);
  };
  // The imports are loaded again even if the response is lost, because this one may have started.
  const start = (event: SubmitEvent) => {
    const { arrival } = fieldsOf<"arrival">(event);
    if (isOutdated) return;
    const path = apiPath("/api/products/imports/jobs", {
      ...query,
      fileName: file.name,
      forSale: arrival !== "paused",
      asDrafts: arrival !== "paused" && arrival !== "published",
    });
    void starting.run(async () => {
      const job = await call("POST", path, { body: file.body, headers: file.headers }).finally(
        reloadJobs,
      );
      onStart(job.id);
    });
  };
  const wines = preview.created + preview.changed + preview.incomplete;
  const awaitsPrices = hasOpenPrices(preview.readings);
  return (
    <>
      <PriceQuestions of={preview.readings} answers={answers} onAnswer={answer} />
      {!awaitsPrices && (
        <ImportReadings of={preview.readings} answers={answers} onAnswer={answer} />
      )}
      <Section
        title={words.preview}
        aside={<span role="status">{reading.isBusy && text.files.reading}</span>}
      >
        <div class="stack">
          {reading.problem && <ImportFailure of={reading.problem} />}
          {reading.problem && (
            <div class="row">
              <button class="button" type="button" onClick={() => answer(answers)}>
                {words.previewAgain}
              </button>
            </div>
          )}
          {awaitsPrices ? <p>{words.pricesFirst}</p> : <ImportPreview of={preview} />}
          {wines + preview.withPhotos > 0 && !awaitsPrices && (
            <form class="stack" onSubmit={start}>
              {preview.created > 0 && (
                <div class="row">
                  <Choice
                    name="arrival"
                    label={words.arrival}
                    chosen="drafts"
                    options={Object.entries(words.arrivals)}
                  />
                </div>
              )}
              <div class="row">
                <button class="button primary" aria-disabled={isOutdated || starting.isBusy}>
                  {wines > 0 ? words.importNow({ wines }) : words.photos.importNow}
                </button>
                {preview.skipped > 0 && <span class="soft">{words.correctLater}</span>}
              </div>
            </form>
          )}
          {starting.problem && <ImportFailure of={starting.problem} />}
        </div>
      </Section>
    </>
  );
}
