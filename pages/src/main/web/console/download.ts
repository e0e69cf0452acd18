import type { PathFor } from "../common/apiPath";
import { saveFile } from "../common/saveFile";
import { getFile } from "../common/session";

const XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/** Saves a response of the API as a file. The extension of `name` chooses the format. */
export async function download(path: PathFor<"GET">, name: `${string}.${"csv" | "xlsx"}`) {
  const type = name.endsWith(".csv") ? "text/csv" : XLSX;
  saveFile(name, type, await getFile(path, type));
}
