import { useEffect, useState } from "preact/hooks";
import type { Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { getIfExists } from "../../common/getIfExists";
import { preloaded } from "../../common/preloaded";
import { useAction } from "../../common/useAction";
import type { Loaded } from "../../common/useLoaded";

const RETRY_MILLIS = 5000;

const pathOf = (id: string) => apiPath("/api/products/{id}", { id });

/**
 * Adds its wine to each item of an offer. A wine is requested once, and only if the HTML document
 * did not bring it. An item whose wine is not in the catalogue is left out.
 */
export function useWines<Item extends { productId: string }>(
  items: Item[],
): Loaded<(Item & { wine: Wine })[]> {
  const [wines, setWines] = useState<Record<string, Wine | null | undefined>>(() =>
    Object.fromEntries(items.map(({ productId: id }) => [id, preloaded<Wine>(pathOf(id))])),
  );
  const { problem, run } = useAction();
  const missing = items.map((it) => it.productId).filter((id) => wines[id] === undefined);
  const isFinal = problem?.status === 401 || problem?.status === 403;
  const reload = () =>
    run(async () => {
      const found = await Promise.all(missing.map(async (id) => [id, await find(id)] as const));
      setWines((previous) => ({ ...previous, ...Object.fromEntries(found) }));
    });

  useEffect(() => {
    if (missing.length === 0 || isFinal) return;
    void reload();
    const timer = setInterval(reload, RETRY_MILLIS * (1 + Math.random()));
    return () => clearInterval(timer);
  }, [missing.join(), isFinal]);

  const data = items.flatMap((item) => {
    const wine = wines[item.productId];
    return wine ? { ...item, wine } : [];
  });
  return {
    data: missing.length === 0 ? data : undefined,
    problem: isFinal ? problem : undefined,
    isLoading: missing.length > 0 && !problem,
    isStale: false,
    isUnavailable: !!problem && !isFinal,
    reload,
  };
}

const find = async (id: string) => (await getIfExists(pathOf(id))) ?? null;
