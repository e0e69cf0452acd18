import type { PathFor } from "../common/apiPath";
import { saveFile } from "../common/saveFile";
import { fetchFile } from "../common/session";

const TYPES = {
  csv: "text/csv",
  ndjson: "application/x-ndjson",
  xlsx: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
  zip: "application/zip",
};

type FileName = `${string}.${keyof typeof TYPES}`;

/** Saves a response of the API as a file. The extension of `name` chooses the format. */
export const download = (path: PathFor<"GET">, name: FileName) => downloadBy("GET", path, name);

/** Like `download`, with a choice of method. A file whose creation changes something takes a POST. */
export async function downloadBy<M extends "GET" | "POST">(
  method: M,
  path: PathFor<M>,
  name: FileName,
) {
  const type = TYPES[name.split(".").at(-1) as keyof typeof TYPES];
  saveFile(name, type, await fetchFile(method, path, type));
}
