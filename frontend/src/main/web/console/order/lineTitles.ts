import { useEffect, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { UnavailableError, get, RejectedError } from "../../common/session";
import { orderedTitleOf, titleOf } from "../../common/wineTexts";

type Line = { productId: string; name?: string };

/** Remembers the request for each wine, so that a list of order lines loads each wine only once. */
const requests = new Map<string, Promise<void>>();
const titles = new Map<string, string>();

/**
 * Returns the title of a line's wine. A line whose stock was never reserved has none, so the
 * catalogue's title is used as soon as it is loaded.
 */
export const lineTitleOf = (line: Line) =>
  (line.name ? undefined : titles.get(line.productId)) ?? orderedTitleOf(line);

/** Loads the wines that `lineTitleOf` needs for these lines. */
export async function loadTitles(lines: Line[]) {
  for (const { productId } of lines.filter(({ name }) => !name)) {
    if (!requests.has(productId)) requests.set(productId, load(productId));
    await requests.get(productId);
  }
}

async function load(id: string) {
  try {
    titles.set(
      id,
      titleOf(await retryWhenLimited(() => get(apiPath("/api/products/{id}", { id })))),
    );
  } catch (error) {
    // The line stays without a title. After an outage, the next page retries.
    if (error instanceof UnavailableError) requests.delete(id);
    else if (!(error instanceof RejectedError)) throw error;
  }
}

/** Renders the component again when the titles of these lines are loaded. */
export function useTitles(lines: Line[]) {
  const missingIds = lines.flatMap(({ productId, name }) => (name ? [] : productId)).join();
  const [, setLoaded] = useState("");
  useEffect(() => void loadTitles(lines).then(() => setLoaded(missingIds)), [missingIds]);
  return lineTitleOf;
}
