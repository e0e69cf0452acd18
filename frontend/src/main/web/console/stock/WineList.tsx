import { useEffect, useState } from "preact/hooks";
import type { Api, Wine } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import type { WineSearch } from "../../common/FacetFilters";
import { Failure } from "../../common/Failure";
import { fieldsOf } from "../../common/Field";
import { money, number } from "../../common/format";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { call, get } from "../../common/session";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";
import { messages } from "../../messages";
import { showOutcome } from "../Outcome";
import paths from "../paths.json";
import { ChangePrices } from "../prices/ChangePrices";
import { Rows, useSearch } from "../Rows";
import { mayCall } from "../staff";
import { text } from "../text";
import { useFreeUnits } from "./useFreeUnits";
import { WineStatus } from "./WineStatus";

const words = text.listing;

/** The number of wines that one request reads or changes. */
const BATCH = 100;

const CHANGES = {
  publish: { status: "PUBLISHED" },
  draft: { status: "DRAFT" },
  archive: { status: "ARCHIVED" },
  feature: { featured: true },
  unfeature: { featured: false },
  pause: { forSale: false },
  resume: { forSale: true },
} satisfies Record<keyof typeof words.changes, Api["ProductChange"]>;

/** Reads the wines by age, because orders change their stock while the pages are read. */
async function readAll(search: WineSearch) {
  const wines: Wine[] = [];
  for (;;) {
    const path = apiPath("/api/products", {
      ...search,
      sort: "newest",
      size: BATCH,
      after: wines.at(-1)?.id,
    });
    const { content } = await retryWhenLimited(() => get(path));
    wines.push(...content);
    if (content.length < BATCH) return wines;
  }
}

/**
 * The wines of a search, which administrators can select and change together. The selection stays
 * while they turn pages. Another search ends it, so that no wine is changed unseen.
 */
export function WineList({ search }: { search: WineSearch }) {
  const path = apiPath("/api/products", search);
  const loaded = useLoaded(
    apiPath("/api/products", { ...search, ...useSearch(["page"]) }),
    () => 5_000,
  );
  const freeUnitsOf = useFreeUnits(loaded.data?.content ?? []);
  const [selected, setSelected] = useState<Wine[]>([]);
  const [chosen, setChosen] = useState("");
  // Rows keeps the wines that have left its list, so it starts anew after each change.
  const [changesMade, setChangesMade] = useState(0);
  const { isBusy, problem, run } = useAction();
  useEffect(() => setSelected([]), [path]);

  const total = loaded.data?.page.totalElements ?? 0;
  const ids = selected.map(({ id }) => id);
  const select = (wines: Wine[]) =>
    setSelected([...selected, ...wines.filter(({ id }) => !ids.includes(id))]);
  const incomplete = selected.filter((it) => it.missingFoodInformation.length > 0).length;
  // If a request fails, the selection stays. Retrying the change does no harm.
  const apply = (event: SubmitEvent) => {
    const change = CHANGES[fieldsOf<"change">(event).change as keyof typeof CHANGES];
    void run(async () => {
      for (let from = 0; from < selected.length; from += BATCH) {
        const body = { ids: ids.slice(from, from + BATCH), change };
        await retryWhenLimited(() => call("PATCH", "/api/products", { body }));
      }
      await loaded.reload();
      setChangesMade(changesMade + 1);
      setSelected([]);
      setChosen("");
      showOutcome(words.changed({ count: selected.length }));
    });
  };

  const left = (wine: Wine) => {
    const units = freeUnitsOf(wine);
    return units === undefined ? "–" : number(units);
  };
  const name = (wine: Wine) => (
    <div class="selectable">
      {mayCall("PATCH /api/products") && (
        <input
          type="checkbox"
          aria-label={words.select({ wine: titleOf(wine) })}
          checked={ids.includes(wine.id)}
          onChange={({ currentTarget }) =>
            currentTarget.checked
              ? select([wine])
              : setSelected(selected.filter(({ id }) => id !== wine.id))
          }
        />
      )}
      <a href={`${paths.stock}/${wine.id}`}>{titleOf(wine)}</a>
    </div>
  );
  return (
    <>
      <Rows
        key={changesMade}
        title={text.wines}
        path={path}
        loaded={loaded}
        idOf={({ id }) => id}
        columns={[
          { title: text.wine, cell: name },
          { title: text.state, cell: (wine) => <WineStatus of={wine} /> },
          { title: text.sku, cell: ({ sku }) => sku && <code>{sku}</code> },
          { title: messages.shelf.price, cell: ({ price }) => money(price), isAmount: true },
          { title: text.left, cell: left, isAmount: true },
          { title: text.backorders, cell: ({ waiting }) => number(waiting), isAmount: true },
        ]}
        none={text.noWines}
        isPaged
        aside={
          mayCall("PATCH /api/products") &&
          total > 0 && (
            <button class="button" type="button" onClick={() => select(loaded.data!.content)}>
              {text.selectPage}
            </button>
          )
        }
      />
      {selected.length > 0 && (
        <div class="row selection">
          <strong>{words.selected({ count: selected.length })}</strong>
          {selected.length < total && (
            <button
              class="link"
              type="button"
              aria-disabled={isBusy}
              onClick={() => void run(async () => setSelected(await readAll(search)))}
            >
              {words.selectAll({ count: total })}
            </button>
          )}
          <form class="field" onSubmit={apply}>
            <select
              class="input"
              name="change"
              aria-label={words.choose}
              required
              value={chosen}
              onChange={({ currentTarget }) => setChosen(currentTarget.value)}
            >
              <option value="">{words.choose}</option>
              {Object.entries(words.changes).map(([value, label]) => (
                <option value={value}>{label}</option>
              ))}
            </select>
            <button class="button" aria-disabled={isBusy}>
              {words.apply}
            </button>
          </form>
          {mayCall("POST /api/price-changes") && <ChangePrices ids={ids} />}
          <button class="link" type="button" onClick={() => setSelected([])}>
            {words.clear}
          </button>
          {chosen === "publish" && incomplete > 0 && (
            <p class="notice warning" role="status">
              {text.foodInformation.missingIn({ count: incomplete })}
            </p>
          )}
          <Failure of={problem} />
        </div>
      )}
    </>
  );
}
