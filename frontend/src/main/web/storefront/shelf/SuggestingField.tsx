import { useEffect, useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { messages } from "../../messages";
import { localized } from "../../common/language";
import { go, useQuery } from "../../common/router";
import type { WordsProps } from "../../common/SearchForm";
import { useLoaded } from "../../common/useLoaded";
import { titleOf } from "../../common/wineTexts";

/**
 * A search field that suggests grapes, regions, countries and wines. It is a WAI-ARIA combobox,
 * because a `<datalist>` would hide every suggestion that is not spelled exactly as typed.
 */
export function SuggestingField({ field, ...input }: WordsProps) {
  const [query] = useQuery();
  const q = query.get("q");
  const [isTyping, setTyping] = useState(false);
  const [active, setActive] = useState(-1);
  const { data } = useLoaded(
    isTyping && q ? apiPath("/api/products/suggestions", { q }) : undefined,
  );
  useEffect(() => setActive(-1), [data, isTyping]);

  const options =
    isTyping && q && data
      ? [
          ...data.terms.map((term) => ({
            label: localized(term),
            class: "",
            choose: () => {
              field.current!.value = localized(term);
              field.current!.form!.requestSubmit();
            },
          })),
          ...data.wines.map((wine) => ({
            label: titleOf(wine),
            class: "name",
            choose: () => go(`/products/${wine.id}`),
          })),
        ]
      : [];
  const choose = (index: number) => {
    setTyping(false);
    options[index]?.choose();
  };

  const onKeyDown = (event: KeyboardEvent) => {
    // A Korean keyboard sends a key twice when it ends a syllable.
    if (event.isComposing) return;
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      const places = options.length + 1;
      setTyping(true);
      setActive(((active + 1 + step + places) % places) - 1);
      event.preventDefault();
    } else if (event.key === "Enter" || (event.key === "Escape" && options.length > 0)) {
      if (active >= 0 || event.key === "Escape") event.preventDefault();
      choose(event.key === "Enter" ? active : -1);
    }
  };

  return (
    <div class="suggesting">
      {/* @ts-expect-error Preact's types allow this role on a search field only with a datalist. */}
      <input
        {...input}
        ref={field}
        role="combobox"
        autocomplete="off"
        aria-autocomplete="list"
        aria-controls="suggestions"
        aria-expanded={options.length > 0}
        aria-activedescendant={options[active] && `suggestion-${active}`}
        onInput={() => {
          setTyping(true);
          setActive(-1);
        }}
        onBlur={() => setTyping(false)}
        onKeyDown={onKeyDown}
      />
      <ul
        id="suggestions"
        role="listbox"
        aria-label={messages.shelf.suggestions}
        hidden={options.length === 0}
        // Keeps the focus in the field.
        onMouseDown={(event) => event.preventDefault()}
      >
        {options.map((option, index) => (
          <li
            id={`suggestion-${index}`}
            role="option"
            class={option.class}
            aria-selected={index === active}
            onClick={() => choose(index)}
          >
            {option.label}
          </li>
        ))}
      </ul>
    </div>
  );
}
