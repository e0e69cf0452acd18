import type { ComponentType } from "preact";
import { useState } from "preact/hooks";
import type { ParametersOf } from "./apiPath";
import { messages } from "../messages";
import { volume } from "./format";
import { useQuery } from "./router";

const { producer, vintage, size } = messages.wine.facts;
const { country, region, grape } = messages.shelf;

/**
 * The labels of the filters. Each key is the filter's parameter in the page's URL and in the API.
 */
export const FACETS = { country, region, grape, producer, vintage, bottleMl: size };

type Facet = keyof typeof FACETS;

export const FACET_NAMES = Object.keys(FACETS) as Facet[];

export type WineSearch = Omit<ParametersOf<"/api/products">, "page" | "after" | "exactTotal">;

export type ChoicesProps = {
  facet: Facet;
  /** The search whose wines are counted. */
  search: WineSearch;
  /** An empty value removes the filter. */
  choose: (value: string) => void;
};

/**
 * Returns the label of a chosen value. The URL already holds the value as a name in the reader's
 * language, so no request is needed to show it.
 */
export const choiceLabel = (facet: Facet, value: string) =>
  facet === "bottleMl" ? volume(Number(value)) : value;

type Props = { search: WineSearch; Choices: ComponentType<ChoicesProps> };

/** A button for each filter. Its choices are counted and shown only when it is pressed. */
export function FacetFilters({ search, Choices }: Props) {
  const [query, change] = useQuery();
  const [open, setOpen] = useState<Facet>();
  const close = () => {
    document.getElementById(`facet-${open}`)?.focus();
    setOpen(undefined);
  };
  return (
    <div class="row facets" onKeyDown={({ key }) => key === "Escape" && close()}>
      {FACET_NAMES.map((facet) => {
        const value = query.get(facet);
        return (
          <button
            class={value ? "chip chosen" : "chip"}
            type="button"
            id={`facet-${facet}`}
            aria-expanded={open === facet}
            onClick={() => setOpen(open === facet ? undefined : facet)}
          >
            {FACETS[facet]}
            {value && `: ${choiceLabel(facet, value)}`}
          </button>
        );
      })}
      {open && (
        <Choices
          key={open}
          facet={open}
          search={search}
          choose={(value) => {
            change({ [open]: value, page: "" });
            close();
          }}
        />
      )}
    </div>
  );
}
