import type { Wine, WineType } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { number } from "../../common/format";
import { useQuery } from "../../common/router";
import { SearchForm, Select } from "../../common/SearchForm";
import { messages } from "../../messages";
import { Board } from "../Board";
import paths from "../paths.json";
import { Rows, useSearch } from "../Rows";
import { Since } from "../Since";
import { mayCall } from "../staff";
import { text } from "../text";
import { WineList } from "./WineList";
import { titleOf } from "../../common/wineTexts";
import { FacetChoices } from "../../common/FacetChoices";
import { FacetFilters, FACET_NAMES } from "../../common/FacetFilters";
import { useLoaded } from "../../common/useLoaded";

export function StockPage() {
  const [query] = useQuery();
  // The results of a text search are sorted by relevance, unless staff choose another sort order.
  const isTyped = query.has("q");
  const search = {
    size: 25,
    status: ["DRAFT", "PUBLISHED"] satisfies Wine["status"][],
    ...(!isTyped && { sort: "available" }),
    ...useSearch(["q", "type", "status", "featured", "forSale", "sort", ...FACET_NAMES]),
  };
  return (
    <Board
      title={text.areas.stock}
      action={
        mayCall("POST /api/products") && (
          <a class="button primary" href={paths.newWine}>
            {text.areas.newWine}
          </a>
        )
      }
    >
      <SearchForm label={text.find} hint={text.wineSearchHint}>
        <Select
          name="type"
          label={messages.shelf.type}
          options={[
            ["", text.anyType],
            ...(Object.entries(messages.types) as [WineType, string][]),
          ]}
        />
        <Select
          name="status"
          label={text.state}
          options={[["", text.listing.notArchived], ...Object.entries(text.listing.statuses)]}
        />
        <Select
          name="forSale"
          label={text.onSale}
          options={[
            ["", text.listing.onSaleOrNot],
            ["true", text.onSale],
            ["false", messages.shelf.offSale],
          ]}
        />
        <Select
          name="sort"
          label={messages.shelf.sort}
          options={[
            ["", isTyped ? messages.shelf.sorts.best : text.fewestFirst],
            ...(isTyped || query.get("sort") === "available"
              ? [["available", text.fewestFirst] satisfies [string, string]]
              : []),
            ["name", messages.shelf.sorts.name],
            ["newest", messages.shelf.sorts.newest],
          ]}
        />
        <label class="check">
          <input type="checkbox" name="featured" value="true" checked={query.has("featured")} />
          <span>{text.listing.featured}</span>
        </label>
        <FacetFilters search={search} Choices={FacetChoices} />
      </SearchForm>
      <WineList search={search} />
      <Replenishments span={12} />
    </Board>
  );
}

function WineLink({ id }: { id: string }) {
  const wine = useLoaded(apiPath("/api/products/{id}", { id })).data;
  return <a href={`${paths.stock}/${id}`}>{wine ? titleOf(wine) : text.wine}</a>;
}

/** The requests to the supplier. */
export const Replenishments = ({ of, span }: { of?: string; span: number }) => (
  <Rows
    title={text.supplierOrders}
    span={span}
    path={apiPath("/api/replenishments", { size: 10, productId: of })}
    idOf={({ id }) => id}
    columns={[
      { title: text.wine, cell: ({ productId }) => <WineLink id={productId} /> },
      { title: text.bottles, cell: ({ quantity }) => number(quantity), isAmount: true },
      {
        title: text.state,
        cell: ({ status, attempts, lastError }) => (
          <>
            <span class={status === "FAILED" ? "badge danger" : "badge"}>
              {text.supplierStates[status]}
            </span>{" "}
            {attempts > 1 && text.time({ count: attempts })}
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
    none={text.noSupplierOrders}
  />
);
