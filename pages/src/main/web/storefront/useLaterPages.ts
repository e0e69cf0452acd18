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

/**
 * Loads the code that is not in the first download, for a page that is in it but needs a part of
 * that code.
 *
 * @returns undefined until the code has arrived
 */
export function useLaterPages(isNeeded = true) {
  useEffect(() => {
    if (isNeeded) void loadLaterPages();
  }, [isNeeded]);
  return download.use();
}
