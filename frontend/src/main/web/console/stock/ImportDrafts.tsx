import { useState } from "preact/hooks";
import type { Api, WineType } from "../../common/api";
import { apiPath, atVersion } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Failure } from "../../common/Failure";
import { Field, type Fields } from "../../common/Field";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { messages } from "../../messages";
import { Action } from "../Action";
import { Head, Table } from "../Board";
import { amountOf, MoneyField } from "../MoneyField";
import { Section } from "../Section";
import { Check, Choice, type Option } from "../settings/controls";
import { text } from "../text";
import { labelOf, valueOf } from "./importCells";
import { cellOf } from "./ImportPreview";
import { Sentences } from "./ImportRemarks";
import { useFirstRows } from "./useFirstRows";

type Draft = Api["ImportDraft"];

/** The number of drafts that one request changes. */
const BATCH = 200;

const lacks = ({ remarks }: Draft, field: string) =>
  remarks.some((it) => it.field === field && (it.error || it.code === "NO_PRODUCER"));

const nameOf = ({ wine }: Draft) =>
  [wine.producer !== wine.name && wine.producer, wine.name, cellOf(wine, "vintage")]
    .filter(Boolean)
    .join(" ");

const detailsOf = (draft: Draft) =>
  ["type", "country", "region", "grapes", "bottleMl", "price"]
    .filter((it) => draft.wine[it])
    .map((it) => (lacks(draft, "packSize") ? valueOf(it, draft.wine[it]) : cellOf(draft.wine, it)))
    .join(" · ");

const folded = (words: string) => words.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

/** Whether each word occurs in the draft, or in a cell of its row that could not be read. */
function matches(draft: Draft, search: string) {
  const all = folded(
    [nameOf(draft), detailsOf(draft), ...draft.remarks.map((it) => it.value)].join(" "),
  );
  return folded(search)
    .split(" ")
    .every((word) => all.includes(word));
}

const batchesOf = (drafts: Draft[]) =>
  Array.from({ length: Math.ceil(drafts.length / BATCH) }, (_, index) =>
    drafts.slice(index * BATCH, (index + 1) * BATCH).map(({ id }) => id),
  );

type Props = { jobs: Api["ImportJob"][]; onChange: () => Promise<void> };

/**
 * The rows of imports that lack something. The merchant selects some, and gives them the same
 * values. Another search ends the selection, so that no draft is changed unseen.
 */
export function ImportDrafts({ jobs, onChange }: Props) {
  const words = text.wineImport;
  const version = jobs.map(({ id, status }) => id + status).join();
  const loaded = useLoaded(atVersion(apiPath("/api/products/imports/drafts", {}), version));
  const [search, setSearch] = useState("");
  const [ids, setIds] = useState(new Set<string>());
  const all = loaded.data?.drafts ?? [];
  const found = search ? all.filter((it) => matches(it, search)) : all;
  const selected = found.filter(({ id }) => ids.has(id));
  const { shown, more } = useFirstRows(found);
  if (!loaded.data?.total) return <Failure of={loaded.problem} />;

  const reload = () => Promise.all([loaded.reload(), onChange()]);
  const complete = async (fields: Fields) => {
    const sum = { created: 0, incomplete: 0, duplicates: 0 };
    try {
      for (const batch of batchesOf(selected)) {
        const body = { ids: batch, ...valuesOf(fields) };
        const response = await retryWhenLimited(() =>
          call("POST", "/api/products/imports/drafts/completion", { body }),
        );
        sum.created += response.created;
        sum.incomplete += response.incomplete;
        sum.duplicates += response.duplicates;
      }
    } finally {
      await reload();
    }
    setIds(new Set());
    return sum;
  };
  const discard = async () => {
    try {
      for (const batch of batchesOf(selected))
        await retryWhenLimited(() =>
          call("POST", "/api/products/imports/drafts/deletion", { body: { ids: batch } }),
        );
    } finally {
      await reload();
    }
  };
  const toggle = (id: string) =>
    setIds(new Set(ids.has(id) ? [...ids].filter((it) => it !== id) : [...ids, id]));
  const title = words.incompleteDrafts({ count: loaded.data.total });
  return (
    <Section title={title}>
      <div class="stack import-drafts">
        <p class="soft">{words.incompleteDetail}</p>
        <Field
          type="search"
          label={words.searchDrafts}
          value={search}
          onInput={({ currentTarget }) => {
            setSearch(currentTarget.value);
            setIds(new Set());
          }}
        />
        <div class="row">
          {selected.length < found.length && (
            <button
              class="button"
              type="button"
              onClick={() => setIds(new Set(found.map(({ id }) => id)))}
            >
              {text.listing.selectAll({ count: found.length })}
            </button>
          )}
          {selected.length > 0 && (
            <>
              <Action
                title={words.complete({ count: selected.length })}
                button={words.saveDrafts}
                action={complete}
                successMessage={(sum) =>
                  [
                    sum.created > 0 && words.completed({ count: sum.created }),
                    sum.incomplete > 0 && words.stillIncomplete({ rows: sum.incomplete }),
                    sum.duplicates > 0 && words.duplicateDrafts({ count: sum.duplicates }),
                  ]
                    .filter(Boolean)
                    .join(" ")
                }
              >
                <LackingFields of={selected} />
              </Action>
              <ConfirmButton
                label={words.discard}
                title={words.discardTitle({ count: selected.length })}
                cancelLabel={text.keep}
                action={discard}
              />
              <button class="link" type="button" onClick={() => setIds(new Set())}>
                {text.listing.clear}
              </button>
            </>
          )}
        </div>
        <Table label={title}>
          <Head titles={[text.wine, words.lacking]} />
          <tbody class="import-rows">
            {shown.map((draft) => (
              <tr key={draft.id}>
                <td>
                  <label class="selectable">
                    <input
                      type="checkbox"
                      checked={ids.has(draft.id)}
                      onChange={() => toggle(draft.id)}
                    />
                    <span>
                      {nameOf(draft)}
                      <br />
                      <span class="soft">{detailsOf(draft)}</span>
                    </span>
                  </label>
                </td>
                <td>
                  <Sentences of={draft.remarks} />
                </td>
              </tr>
            ))}
          </tbody>
        </Table>
        {more}
      </div>
    </Section>
  );
}

/** Asks only for what one of the drafts lacks. */
function LackingFields({ of: drafts }: { of: Draft[] }) {
  const words = text.wineImport;
  const isLacking = (field: string) => drafts.some((it) => lacks(it, field));
  const input = (name: string) => ({ name, label: labelOf(name) });
  return (
    <>
      <p>{words.completeDetail}</p>
      {isLacking("name") && drafts.length === 1 && (
        <Field {...input("name")} maxLength={200} defaultValue={drafts[0]?.wine.name} />
      )}
      {isLacking("type") && (
        <Choice
          {...input("type")}
          options={[
            ["", "–"],
            ...(Object.entries(messages.types) as Option[]).filter(([type]) => type !== "GOODS"),
          ]}
        />
      )}
      {isLacking("country") && <Field {...input("country")} maxLength={100} />}
      {isLacking("producer") && (
        <Field {...input("producer")} hint={words.producerHint} maxLength={200} />
      )}
      {isLacking("vintage") && (
        <Field {...input("vintage")} hint={words.allowed.vintage} pattern="(18|19|20)[0-9]{2}|NV" />
      )}
      {isLacking("bottleMl") && (
        <Field name="bottleMl" label={text.bottleMl} type="number" min={20} max={30_000} />
      )}
      {isLacking("packSize") && <Field {...input("packSize")} type="number" min={1} max={99} />}
      {isLacking("price") && <MoneyField {...input("price")} min={1} />}
      <Check name="publish" isChecked={false}>
        {words.publishCompleted}
      </Check>
    </>
  );
}

const valuesOf = ({
  name,
  producer,
  type,
  country,
  vintage,
  bottleMl,
  packSize,
  price,
  publish,
}: Fields) => ({
  ...(name && { name }),
  ...(producer && { producer }),
  ...(type && { type: type as WineType }),
  ...(country && { country }),
  ...(vintage && { vintage }),
  ...(bottleMl && { bottleMl: Number(bottleMl) }),
  ...(packSize && { packSize: Number(packSize) }),
  ...(price && { price: amountOf(price) }),
  publish: !!publish,
});
