import type { ComponentChildren } from "preact";
import { messages } from "../../messages";
import type { WineType } from "../../common/api";
import { isInWon } from "../../common/format";
import { language } from "../../common/language";
import { useQuery } from "../../common/router";
import { SearchForm, Select } from "../../common/SearchForm";
import { Glass } from "../Glass";
import { SuggestingField } from "./SuggestingField";
import { FacetFilters, FACETS } from "../../common/FacetFilters";
import { laterPart } from "../laterPart";

const NAMES = ["q", "type", "available", "maxPrice", "sort", "page", ...Object.keys(FACETS)];
const PRICES = isInWon ? [50_000, 100_000, 300_000] : [2_000, 5_000, 20_000];
const WINES_PER_PAGE = 24;

const text = messages.shelf;

const Choices = laterPart((later) => later.FacetChoices);

/** Converts the query parameters of the page's URL into a search for the API. */
export function searchOf(query: URLSearchParams): URLSearchParams {
  const search = new URLSearchParams({ size: String(WINES_PER_PAGE) });
  if (query.get("q")) search.set("partial", "true");
  else search.set("sort", "newest");
  for (const name of NAMES) {
    const value = query.get(name);
    if (value) search.set(name, value);
  }
  if (language === "ko" && search.get("sort") === "name") search.set("sort", "nameKo");
  return search;
}

export function Filters({ children }: { children: ComponentChildren }) {
  const [query] = useQuery();

  const { best, newest, ...sorts } = text.sorts;
  return (
    <SearchForm label={text.search} hint={text.searchHint} first={children} Words={SuggestingField}>
      <fieldset class="row types">
        <legend class="visually-hidden">{text.type}</legend>
        {["", ...Object.keys(messages.types)].map((type) => (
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
            ...PRICES.map((price): [string, string] => [String(price), text.upTo(price)]),
          ]}
        />
        <Select
          name="sort"
          label={text.sort}
          options={Object.entries({
            ...(query.get("q") || query.get("sort") === "newest"
              ? { "": best, newest }
              : { "": newest }),
            ...sorts,
          })}
        />
      </div>
      <FacetFilters search={searchOf(query)} Choices={Choices} />
    </SearchForm>
  );
}
