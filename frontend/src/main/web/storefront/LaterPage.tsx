import type { ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { useLoaded } from "../common/useLoaded";
import type { laterPages } from "./laterPages";
import { Unloaded } from "./Unloaded";
import { useLaterPages } from "./useLaterPages";

const RELOAD_MILLIS = 1000;

/**
 * Shows one of [laterPages] once they are downloaded.
 *
 * The download fails without a connection, or if a newer version has replaced the file. Browsers do
 * not retry a failed import, so the document is loaded again as soon as the shop responds.
 */
export function LaterPage({ name, params }: { name: keyof typeof laterPages; params: object }) {
  const later = useLaterPages();
  const shop = useLoaded(later === "failed" ? "/api/shop" : undefined);
  useEffect(() => {
    const timer = shop.data ? setTimeout(() => location.reload(), RELOAD_MILLIS) : 0;
    return () => clearTimeout(timer);
  }, [shop.data]);

  if (typeof later !== "object") return <Unloaded loaded={shop} />;
  const Page: ComponentType<any> = later.laterPages[name];
  return <Page {...params} />;
}
