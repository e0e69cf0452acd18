import type { Wine, WineType } from "../../common/api";
import { number, money } from "../../common/format";
import { titleOf } from "../../common/pictures";
import { useQuery } from "../../common/router";
import { SearchForm, Select } from "../../common/SearchForm";
import { messages } from "../../messages";
import type { Replenishment } from "../api";
import { Board } from "../Board";
import paths from "../paths.json";
import { Rows } from "../Rows";
import { Since } from "../Since";
import { has } from "../staff";
import { text } from "../text";
import { WineFile } from "./WineFile";

export function StockPage() {
  const [query] = useQuery();
  const search = new URLSearchParams({ sort: query.get("sort") ?? "available", size: "25" });
  for (const name of ["q", "type"]) {
    const value = query.get(name);
    if (value) search.set(name, value);
  }
  return (
    <Board
      title={text.areas.stock}
      aside={
        has() && (
          <a class="button primary push" href={paths.newWine}>
            {text.areas.newWine}
          </a>
        )
      }
    >
      <SearchForm label={text.find} hint={messages.shelf.searchHint}>
        <Select
          name="type"
          label={messages.shelf.type}
          options={[
            ["", text.anyType],
            ...(Object.entries(messages.types) as [WineType, string][]),
          ]}
        />
        <Select
          name="sort"
          label={messages.shelf.sort}
          options={[
            ["", text.fewestFirst],
            ["name", messages.shelf.sorts.name],
            ["newest", messages.shelf.sorts.newest],
          ]}
        />
      </SearchForm>
      <Rows<Wine>
        title={text.wines}
        path={`/api/products?${search}`}
        idOf={({ id }) => id}
        columns={[
          {
            title: text.wine,
            cell: (wine) => <a href={`/console/stock/${wine.id}`}>{titleOf(wine)}</a>,
          },
          { title: text.producer, cell: ({ producer }) => producer },
          { title: messages.shelf.price, cell: ({ price }) => money(price), isAmount: true },
          { title: text.left, cell: ({ available }) => number(available), isAmount: true },
          { title: text.inQueue, cell: ({ waiting }) => number(waiting), isAmount: true },
        ]}
        none={text.noWines}
        isPaged
      />
      {has() && <WineFile />}
      <Replenishments span={12} />
    </Board>
  );
}

/** The requests to the factory. */
export const Replenishments = ({ of, span }: { of?: string; span: number }) => (
  <Rows<Replenishment>
    title={text.factory}
    span={span}
    path={`/api/replenishments?size=10${of ? `&productId=${of}` : ""}`}
    idOf={({ id }) => id}
    columns={[
      {
        title: text.wine,
        cell: ({ productId, quantity }) => (
          <a href={`/console/stock/${productId}`}>{messages.bottles(quantity)}</a>
        ),
      },
      {
        title: text.state,
        cell: ({ status, attempts, lastError }) => (
          <>
            <span class={status === "FAILED" ? "badge danger" : "badge"}>
              {text.factoryStates[status]}
            </span>{" "}
            {attempts > 1 && text.time(attempts)}
            {lastError && status !== "FULFILLED" && (
              <span class="soft" lang="en">
                <br />
                {lastError}
              </span>
            )}
          </>
        ),
      },
      { title: text.since, cell: ({ createdAt }) => <Since at={createdAt} />, isAmount: true },
    ]}
    none={text.noFactoryOrders}
  />
);
