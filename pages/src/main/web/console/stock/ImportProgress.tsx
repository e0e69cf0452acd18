import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { deadline } from "../../common/format";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { text } from "../text";
import { ImportRemarks } from "./ImportRemarks";

export const JOBS = "/api/products/imports/jobs";

type Props = {
  job: Api["ImportJob"];
  /**
   * Whether the import was started on this page. The rows of an earlier import are shown only on
   * request.
   */
  isOwn: boolean;
  onStop: () => Promise<void>;
};

/** Shows how far the latest import of wines has come, or how it has ended. */
export function ImportProgress({ job, isOwn, onStop }: Props) {
  const words = text.wineImport;
  const [isAsked, setAsked] = useState(false);
  const isRunning = job.status === "RUNNING";
  const showsRows = !isRunning && (isOwn || isAsked);
  const remarks = useLoaded(
    showsRows ? apiPath("/api/products/imports/jobs/{id}/remarks", { id: job.id }) : undefined,
  );
  const { isBusy, problem, run } = useAction();
  const stop = () =>
    run(() =>
      call("POST", apiPath("/api/products/imports/jobs/{id}/cancellation", { id: job.id })).then(
        onStop,
      ),
    );
  const stored = job.created + job.changed;
  if (isRunning) {
    return (
      <div class="stack job-progress">
        <progress aria-label={words.progress} value={stored} max={stored + job.waiting} />
        <div class="row">
          <span>{words.running({ stored, total: stored + job.waiting })}</span>
          <button class="button" type="button" aria-disabled={isBusy} onClick={() => void stop()}>
            {words.stop}
          </button>
        </div>
        <Failure of={problem} />
      </div>
    );
  }
  return (
    <>
      <p
        class={isOwn ? `notice ${job.leftOut + job.waiting > 0 ? "warning" : "success"}` : "soft"}
        role="status"
      >
        {!isOwn && words.latest({ at: deadline(job.startedAt) })} {words.done(job)}{" "}
        {job.waiting > 0 && words.stopped({ rows: job.waiting })}
      </p>
      {!showsRows && job.leftOut > 0 && (
        <div class="row">
          <button class="button" type="button" onClick={() => setAsked(true)}>
            {words.showLeftOut}
          </button>
        </div>
      )}
      <Failure of={remarks.problem} />
      {remarks.data && <ImportRemarks of={remarks.data} />}
    </>
  );
}
