import { useEffect, useRef, useState } from "preact/hooks";
import { apiPath } from "./apiPath";
import { messages } from "../messages";
import { choiceTexts as text } from "../messages/later";
import { choiceLabel, FACETS, type ChoicesProps } from "./FacetFilters";
import { Failure } from "./Failure";
import { number } from "./format";
import { localized } from "./language";
import { useLoaded } from "./useLoaded";

const FIRST = 20;
const MAX = 100;
const DEBOUNCE_MILLIS = 250;

const KINDS = {
  country: "COUNTRY",
  region: "REGION",
  grape: "GRAPE",
  producer: "PRODUCER",
  vintage: "VINTAGE",
  bottleMl: "BOTTLE_ML",
} as const;

/**
 * Lists the choices of one filter, each with its number of matching wines. A long list can be
 * searched.
 */
export function FacetChoices({ facet, search, choose }: ChoicesProps) {
  const [find, setFind] = useState("");
  const [size, setSize] = useState(FIRST);
  const group = useRef<HTMLDivElement>(null);
  const timer = useRef(0);
  // The focus goes to the group instead of its search field, because focusing the field would open
  // a phone's keyboard.
  useEffect(() => group.current!.focus({ preventScroll: true }), []);

  const counted = { ...search, of: KINDS[facet], find, size };
  const { data, problem } = useLoaded(apiPath("/api/products/facets", counted));
  const chosen = search[facet];
  const isLong = useRef(false);
  isLong.current ||= !!data && data.total > FIRST;

  return (
    <div class="choices stack" role="group" aria-label={FACETS[facet]} tabIndex={-1} ref={group}>
      {isLong.current && (
        <input
          class="input"
          type="search"
          aria-label={text.find}
          placeholder={text.find}
          maxLength={100}
          onInput={(event) => {
            // The form around this field would otherwise search for wines.
            event.stopPropagation();
            clearTimeout(timer.current);
            timer.current = window.setTimeout(setFind, DEBOUNCE_MILLIS, event.currentTarget.value);
          }}
          onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
        />
      )}
      <Failure of={problem} />
      {!data && !problem && <progress aria-label={FACETS[facet]} />}
      <ul>
        {chosen && (
          <li>
            <button type="button" onClick={() => choose("")}>
              {messages.shelf.all}
            </button>
          </li>
        )}
        {data?.content.map((choice) => (
          <li key={choice.en}>
            <button
              type="button"
              aria-current={Object.values<unknown>(choice).includes(chosen)}
              onClick={() => choose(localized(choice))}
            >
              {choiceLabel(facet, localized(choice))}{" "}
              <span class="soft">{number(choice.wines)}</span>
            </button>
          </li>
        ))}
      </ul>
      {data?.total === 0 && <p role="status">{text.none}</p>}
      {data && data.total > data.content.length && (
        <p class="soft">
          {text.some({ shown: data.content.length, total: data.total })}{" "}
          {size < MAX && (
            <button
              class="link"
              type="button"
              onClick={() => {
                setSize(MAX);
                group.current!.focus({ preventScroll: true });
              }}
            >
              {text.more}
            </button>
          )}
        </p>
      )}
    </div>
  );
}
