import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath, type ParametersOf } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { download } from "../download";
import { FileFailure } from "../FileFailure";
import { FileImport, type ChosenFile } from "../FileImport";
import { Section } from "../Section";
import { text } from "../text";
import { IMPORT_LABELS } from "./fieldLabels";
import { ImportOptions, optionsOf } from "./ImportOptions";
import { ImportPreview } from "./ImportPreview";
import { ImportProgress, JOBS } from "./ImportProgress";

const PACE = 1_000;

/** The other fields are shown only if the file has a column for them, or on request. */
const MAIN_FIELDS = [
  "name",
  "producer",
  "type",
  "country",
  "region",
  "grapes",
  "vintage",
  "bottleMl",
  "abv",
  "price",
  "initialStock",
  "sku",
  "barcode",
];

type Previewed = {
  file: ChosenFile;
  query: ParametersOf<"/api/products/imports/jobs">;
  preview: Api["ImportPreview"];
};

/**
 * Exports all wines as a file, and imports a list of wines. An import shows what it would do, and
 * then runs in the background.
 */
export function WineFile() {
  const words = text.wineImport;
  const [previewed, setPreviewed] = useState<Previewed>();
  const [startedId, setStartedId] = useState<string>();
  const jobs = useLoaded(JOBS, ([latest]) => (latest?.status === "RUNNING" ? PACE : undefined));
  const latest = jobs.data?.[0];
  const downloading = useAction();
  const starting = useAction();

  const showPreview = async (file: ChosenFile, inputs: Record<string, string>) => {
    setPreviewed(undefined);
    const query = { ...file.query, ...optionsOf(inputs) };
    const { body, headers } = file;
    setPreviewed({
      file,
      query,
      preview: await call("POST", apiPath("/api/products/imports/preview", query), {
        body,
        headers,
      }),
    });
  };
  // The imports are loaded again even if the answer is lost, because this one may have started.
  const start = ({ file: { body, headers }, query }: Previewed) =>
    starting.run(async () => {
      const job = await call("POST", apiPath("/api/products/imports/jobs", query), {
        body,
        headers,
      }).finally(jobs.reload);
      setPreviewed(undefined);
      setStartedId(job.id);
    });
  return (
    <Section
      title={text.wineFile}
      aside={
        <button
          class="button"
          type="button"
          onClick={() => void downloading.run(() => download("/api/products", "wines.csv"))}
        >
          {text.downloadWines}
        </button>
      }
    >
      <div class="stack">
        <Failure of={downloading.problem} />
        <FileImport
          key={startedId}
          columnsPath={(query) => apiPath("/api/products/imports/columns", query)}
          label={words.chooseFile}
          hint={words.fileHint}
          fields={IMPORT_LABELS}
          mainFields={MAIN_FIELDS}
          button={words.showPreview}
          action={showPreview}
          onChange={() => setPreviewed(undefined)}
          staysOpen
        >
          <ImportOptions onChange={() => setPreviewed(undefined)} />
        </FileImport>
        {previewed && (
          <>
            <ImportPreview
              of={previewed.preview}
              isBusy={starting.isBusy}
              onImport={() => void start(previewed)}
            />
            <FileFailure of={starting.problem} />
          </>
        )}
        {latest && (!previewed || latest.status === "RUNNING") && (
          <ImportProgress
            key={latest.id}
            job={latest}
            isOwn={latest.id === startedId}
            onStop={jobs.reload}
          />
        )}
      </div>
    </Section>
  );
}
