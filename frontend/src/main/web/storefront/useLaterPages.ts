import { useEffect } from "preact/hooks";
import { createStore } from "../common/store";
import { downloadLaterTexts } from "../messages/downloadLater";

const download = createStore<typeof import("./laterPages") | "failed" | undefined>(undefined);

export async function loadLaterPages() {
  try {
    // The code would request its texts only when it has arrived, which is a round trip later.
    const [pages] = await Promise.all([import("./laterPages"), downloadLaterTexts()]);
    download.set(pages);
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
