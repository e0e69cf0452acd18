import type { PathFor } from "../common/apiPath";
import { saveFile } from "../common/saveFile";
import { getFile } from "../common/session";

const TYPES = {
  csv: "text/csv",
  ndjson: "application/x-ndjson",
  xlsx: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
  zip: "application/zip",
};

/** Saves a response of the API as a file. The extension of `name` chooses the format. */
export async function download(path: PathFor<"GET">, name: `${string}.${keyof typeof TYPES}`) {
  const type = TYPES[name.split(".").at(-1) as keyof typeof TYPES];
  saveFile(name, type, await getFile(path, type));
}
