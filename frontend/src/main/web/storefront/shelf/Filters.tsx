import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { shop } from "../../common/shop";
import { entered } from "../../common/apiPath";
import { messages } from "../../messages";
import type { WineType } from "../../common/api";
import { isInWon, money } from "../../common/format";
import { fieldIn, language } from "../../common/language";
import { useQuery } from "../../common/router";
import { SearchForm, Select } from "../../common/SearchForm";
import { Glass } from "../Glass";
import { SuggestingField } from "./SuggestingField";
import { FacetFilters, FACET_NAMES } from "../../common/FacetFilters";
import { laterPart } from "../laterPart";

/** On a phone, these filters are behind a button, so that the first screen has room for wines. */
const FOLDED = ["available", "maxPrice", "sort", ...FACET_NAMES] as const;
const NAMES = ["q", "type", ...FOLDED] as const;
const PRICES = isInWon ? [50_000, 100_000, 300_000] : [2_000, 5_000, 20_000];
const WINES_PER_PAGE = 24;

const text = messages.shelf;

const Choices = laterPart((later) => later.FacetChoices);

/** Converts the query parameters of the page's URL into a search for the API. */
export function searchOf(query: URLSearchParams) {
  const search = {
    size: WINES_PER_PAGE,
    ...(query.get("q") ? { partial: true } : { sort: "featured" }),
    ...entered(query, NAMES),
  };
  if (search.sort === "name") return { ...search, sort: fieldIn(language, "name") };
  return search;
}

export function Filters({ children }: { children: ComponentChildren }) {
  const [query] = useQuery();
  const [isUnfolded, setUnfolded] = useState(false);
  const chosen = FOLDED.filter((name) => query.has(name)).length;

  const { best, featured, ...sorts } = text.sorts;
  return (
    <SearchForm label={text.search} hint={text.searchHint} first={children} Words={SuggestingField}>
      <fieldset class="row types">
        <legend class="visually-hidden">{text.type}</legend>
        {["", ...Object.keys(messages.types).filter((it) => it !== "GOODS")].map((type) => (
          <label class="chip">
            <input
              type="radio"
              name="type"
              value={type}
              checked={(query.get("type") ?? "") === type}
            />
            {type && <Glass type={type as WineType} />}
            <span>{type ? messages.types[type as WineType] : text.all}</span>
          </label>
        ))}
      </fieldset>
      <button
        class={chosen ? "chip unfold chosen" : "chip unfold"}
        type="button"
        aria-expanded={isUnfolded}
        onClick={() => setUnfolded(!isUnfolded)}
      >
        {text.filters({ chosen })}
      </button>
      <div class="row more">
        <label class="check">
          <input type="checkbox" name="available" value="true" checked={query.has("available")} />
          <span>{text.available}</span>
        </label>

        <Select
          name="maxPrice"
          label={text.price}
          options={[
            ["", text.anyPrice],
            ...PRICES.map((price): [string, string] => [
              String(price),
              text.upTo({ price, currency: shop.currency, amount: money(price) }),
            ]),
          ]}
        />
        <Select
          name="sort"
          label={text.sort}
          options={Object.entries({ "": query.get("q") ? best : featured, ...sorts })}
        />
      </div>
      <FacetFilters search={searchOf(query)} Choices={Choices} />
    </SearchForm>
  );
}
