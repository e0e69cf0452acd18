import { useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { Board } from "../Board";
import { download } from "../download";
import { FileImport, type ChosenFile } from "../FileImport";
import { Section } from "../Section";
import { text } from "../text";
import { labelOf, valueOf } from "./importCells";
import { ImportDrafts } from "./ImportDrafts";
import { ImportJob } from "./ImportJob";
import { ImportOptions, optionsOf } from "./ImportOptions";
import type { Answers } from "./ImportReadings";
import { ImportReview, previewOf, type Previewed } from "./ImportReview";
import { WineColumns, wineFieldGroups } from "./WineColumns";

const POLL_MILLIS = 1_000;

/**
 * Imports a list of wines, and exports all wines as a file. An import shows what it would do, and
 * then runs in the background.
 */
export function WineImportPage() {
  const words = text.wineImport;
  const [previewed, setPreviewed] = useState<Previewed>();
  const [answers, setAnswers] = useState<Answers>({});
  const [startedId, setStartedId] = useState<string>();
  const jobs = useLoaded("/api/products/imports/jobs", (all) =>
    all.every((it) => it.endedAt) ? undefined : POLL_MILLIS,
  );
  const downloading = useAction();

  const showPreview = async (file: ChosenFile, inputs: Record<string, string>) => {
    setPreviewed(undefined);
    setPreviewed(
      await previewOf(file, { ...file.query, ...optionsOf(inputs), guided: true }, answers),
    );
    scrollTo(0, 0);
  };
  const reset = () => {
    setPreviewed(undefined);
    setAnswers({});
  };
  return (
    <Board
      title={words.title}
      action={
        <button
          class="button"
          type="button"
          onClick={() => void downloading.run(() => download("/api/products", "wines.csv"))}
        >
          {text.downloadWines}
        </button>
      }
    >
      <Section title={words.file}>
        <Failure of={downloading.problem ?? jobs.problem} />
        {previewed && (
          <div class="row">
            <span>{previewed.file.name}</span>
            <button class="button" type="button" onClick={() => setPreviewed(undefined)}>
              {words.backToColumns}
            </button>
          </div>
        )}
        <div hidden={!!previewed}>
          <FileImport
            key={startedId}
            columnsPath={(query) => apiPath("/api/products/imports/columns", query)}
            label={words.chooseFile}
            hint={words.fileHint}
            fields={labelOf}
            fieldGroups={wineFieldGroups}
            formatValue={valueOf}
            columnChecks={WineColumns}
            button={words.confirmColumns}
            action={showPreview}
            onChange={reset}
            hasNextStep={!!previewed}
            staysOpen
          >
            <ImportOptions onChange={() => setPreviewed(undefined)} />
          </FileImport>
        </div>
      </Section>
      {previewed && (
        <ImportReview
          first={previewed}
          answers={answers}
          onAnswer={setAnswers}
          reloadJobs={jobs.reload}
          onStart={(id) => {
            reset();
            setStartedId(id);
            scrollTo(0, 0);
          }}
        />
      )}
      {!previewed && jobs.data && <ImportDrafts jobs={jobs.data} onChange={jobs.reload} />}
      {!!jobs.data?.length && (
        <Section title={words.recent}>
          {jobs.data.map((job) => (
            <ImportJob
              key={job.id}
              job={job}
              isOwn={job.id === startedId && !previewed}
              onChange={jobs.reload}
            />
          ))}
        </Section>
      )}
    </Board>
  );
}
