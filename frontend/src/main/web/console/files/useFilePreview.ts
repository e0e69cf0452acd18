import { useEffect, useState } from "preact/hooks";
import type { PathFor } from "../../common/apiPath";
import { call, problemOf, type Problem } from "../../common/session";
import { queryOf, type Answers, type FileQuery, type Format, type Preview } from "./choice";

/** Returns the API path that takes a file and responds with its `FilePreview`. */
export type ColumnsPath = (query: FileQuery, answers: Answers) => PathFor<"POST", Preview>;

export const HEADERS = { "Content-Type": "application/octet-stream" };

type State = {
  /** The format in which the file was last parsed. */
  format?: Format;
  /** The server's preview, with the merchant's choices since. */
  preview?: Preview | undefined;
  /** The path of the request whose values the preview has. */
  valuesOf?: string | undefined;
  /** They outlast a failure, so that the merchant can choose others. */
  sheets: Preview["sheets"];
  problem?: Problem | undefined;
};

/**
 * Loads the preview of a file in a format. A choice of columns shows at once, and the values follow
 * when the server has read the file with it.
 */
export function useFilePreview(body: Blob, format: Format, answers: Answers, pathOf: ColumnsPath) {
  const [state, setState] = useState<State>({ sheets: [] });
  const isParsed = state.format === format;
  const query = isParsed && state.preview ? queryOf(format, state.preview) : format;
  const path = pathOf(query, answers);
  const isCurrent = isParsed && state.valuesOf === path;

  useEffect(() => {
    if (isCurrent) return;
    let isWanted = true;
    const loaded = (next: Preview) => (before: State) => {
      const { quantityQuestion: _, ...chosen } = before.preview ?? next;
      const { values, quantityQuestion } = next;
      const preview = isParsed
        ? { ...chosen, values, ...(quantityQuestion && { quantityQuestion }) }
        : next;
      // The values are those of the proposed choices, so confirming them needs no second request.
      const valuesOf = pathOf(queryOf(format, preview), answers);
      return { format, preview, sheets: next.sheets, valuesOf };
    };
    const failed = (error: unknown) => (before: State) => ({
      format,
      preview: isParsed ? before.preview && { ...before.preview, values: [] } : undefined,
      sheets: before.sheets,
      valuesOf: path,
      problem: problemOf(error),
    });
    call("POST", path, { body, headers: HEADERS }).then(
      (next) => isWanted && setState(loaded(next)),
      (error) => isWanted && setState(failed(error)),
    );
    return () => (isWanted = false);
  }, [body, format, path, isParsed, isCurrent]);

  const choose = (preview: Preview) => setState({ ...state, preview });
  return { ...state, query, isParsed, isCurrent, choose };
}
