import { useEffect, useRef } from "preact/hooks";
import { Failure, useFieldLabels } from "../common/Failure";
import type { Problem } from "../common/session";
import { IMPORT_LABELS } from "./stock/fieldLabels";
import { text } from "./text";

/** The limit of the API, `BodyLimitFilter.FILE_BYTES_MAX`. */
const MEGABYTES_MAX = 16;

/** Shows why a file or a list was rejected, and lists each invalid cell. */
export function FileFailure({ of: problem }: { of: Problem | undefined }) {
  const faults: Record<string, string> = text.files.faults;
  const max = problem?.status === 413 ? MEGABYTES_MAX : problem?.fileLimit;
  const fault = max
    ? text.files.limits[problem?.fileLimitUnit ?? "MEGABYTES"]({ max })
    : faults[problem?.fileError ?? ""];
  if (fault) {
    return (
      <p class="notice danger" role="alert">
        {problem?.fileFormat ? text.files.unsupportedFormat({ format: problem.fileFormat }) : fault}{" "}
        {problem?.fileRow && text.files.inRow({ row: problem.fileRow })}
      </p>
    );
  }
  return (
    <>
      <Failure of={problem && { ...problem, errors: [] }} />
      {problem?.errors && <Errors of={problem.errors} />}
    </>
  );
}

function Errors({ of: errors }: { of: NonNullable<Problem["errors"]> }) {
  const [list, labels] = useFieldLabels<HTMLUListElement>(errors);
  return (
    <ul ref={list}>
      {errors.map(({ row, field, message }, index) => {
        const label = labels[index] ?? IMPORT_LABELS[field.split(".").at(-1)!];
        return (
          <li>
            {label && `${label}${text.colon} `}
            <span lang="en">{message}</span> {!!row && text.files.inRow({ row })}
          </li>
        );
      })}
    </ul>
  );
}

/**
 * A `FileFailure` that scrolls into view. An import's page is long, and a request that times out
 * fails below the screen's edge, or far from the question that the merchant has answered.
 */
export function ImportFailure({ of: problem }: { of: Problem }) {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => void element.current!.scrollIntoView({ block: "nearest" }), [problem]);
  return (
    <div class="stack" ref={element}>
      <FileFailure of={problem} />
    </div>
  );
}
