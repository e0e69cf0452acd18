import { useEffect, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { get, RejectedError, UnavailableError } from "../../common/session";
import { orderedTitleOf, titleOf } from "../../common/wineTexts";
import { text } from "../text";

/** A list of orders that all missed the same wine loads it only once. */
const requests = new Map<string, Promise<string | undefined>>();

async function load(id: string) {
  try {
    return titleOf(await retryWhenLimited(() => get(apiPath("/api/products/{id}", { id }))));
  } catch (error) {
    // After an outage, the next page retries.
    if (error instanceof UnavailableError) requests.delete(id);
    else if (!(error instanceof RejectedError)) throw error;
    return undefined;
  }
}

/** The title of an ordered wine. An order that never got its stock has none, so the catalogue's is shown. */
export function WineTitle({ of: line }: { of: { productId?: string; name?: string } }) {
  const id = line.name ? undefined : line.productId;
  const [loaded, setLoaded] = useState<string>();
  useEffect(() => {
    if (!id) return;
    if (!requests.has(id)) requests.set(id, load(id));
    void requests.get(id)!.then(setLoaded);
  }, [id]);
  return <>{orderedTitleOf(line) || loaded || text.wine}</>;
}
