import type { ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { createStore } from "../common/store";
import { useLoaded } from "../common/useLoaded";
import type { laterPages } from "./laterPages";
import { Unloaded } from "./Unloaded";

const UNTIL_RELOAD = 1000;

const download = createStore<typeof laterPages | "failed" | undefined>(undefined);

export async function loadLaterPages() {
  try {
    download.set((await import("./laterPages")).laterPages);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    download.set("failed");
  }
}

/**
 * Shows one of [laterPages] once they are downloaded.
 *
 * The download fails without a connection, or if a newer version has replaced the file. Browsers do
 * not repeat a failed import, so the document is loaded again as soon as the shop answers.
 */
export function LaterPage({ name, params }: { name: keyof typeof laterPages; params: object }) {
  const pages = download.use();
  const shop = useLoaded(pages === "failed" ? "/api/shop" : undefined);
  useEffect(() => void loadLaterPages(), []);
  useEffect(() => {
    const timer = shop.data ? setTimeout(() => location.reload(), UNTIL_RELOAD) : 0;
    return () => clearTimeout(timer);
  }, [shop.data]);

  if (typeof pages !== "object") return <Unloaded loaded={shop} />;
  const Page: ComponentType<any> = pages[name];
  return <Page {...params} />;
}

/** Undefined until they are downloaded. */
export const useLaterPages = () => download.use();
