import { useEffect } from "preact/hooks";
import { createStore } from "../common/store";

const download = createStore<typeof import("./laterPages") | "failed" | undefined>(undefined);

export async function loadLaterPages() {
  try {
    download.set(await import("./laterPages"));
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    download.set("failed");
  }
}

/** Downloads the code that is not part of the first download, for a part of a page that is.
 * @returns undefined until it has arrived */
export function useLaterPages(isNeeded = true) {
  useEffect(() => {
    if (isNeeded) void loadLaterPages();
  }, [isNeeded]);
  return download.use();
}
