import type { ComponentChildren, ComponentType, RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { useQuery } from "./router";

const DEBOUNCE_MILLIS = 250;

export type WordsProps = { field: RefObject<HTMLInputElement | null> } & Record<
  "class" | "name" | "aria-label" | "placeholder",
  string
> & { type: "search" };

const PlainField = ({ field, ...input }: WordsProps) => <input ref={field} {...input} />;

type Props = {
  label: string;
  hint: string;
  /** Shown before the text field. */
  first?: ComponentChildren;
  /** The text field. */
  Words?: ComponentType<WordsProps>;
  /** Further fields. The name of each field becomes a parameter in the page's URL. */
  children?: ComponentChildren;
};

/** A search form that updates the page's URL whenever a field changes. */
export function SearchForm({ label, hint, first, Words = PlainField, children }: Props) {
  const [query, change] = useQuery();
  const words = useRef<HTMLInputElement>(null);
  const timer = useRef(0);

  const q = query.get("q") ?? "";
  useEffect(() => {
    // While the customer types, the field is more up to date than the URL, so it is left alone.
    if (document.activeElement !== words.current) words.current!.value = q;
  }, [q]);

  // Cancels a pending search when the page is left. Otherwise the search would navigate back to
  // this page.
  useEffect(() => () => clearTimeout(timer.current), []);

  const search = (form: HTMLFormElement) => {
    clearTimeout(timer.current);
    const unchecked = [...form.querySelectorAll<HTMLInputElement>("[type=checkbox]")];
    const empty = Object.fromEntries(unchecked.map(({ name }) => [name, ""]));
    const fields = Object.fromEntries(new FormData(form)) as Record<string, string>;
    change({ ...empty, ...fields, page: "" });
  };
  const onInput = ({ currentTarget, target }: InputEvent & { currentTarget: HTMLFormElement }) => {
    clearTimeout(timer.current);
    const wait = target === words.current ? DEBOUNCE_MILLIS : 0;
    timer.current = window.setTimeout(() => search(currentTarget), wait);
  };

  return (
    <form
      class="filters"
      role="search"
      onInput={onInput}
      onSubmit={(event) => {
        event.preventDefault();
        search(event.currentTarget);
      }}
    >
      {first}
      <Words
        field={words}
        class="input search"
        name="q"
        type="search"
        aria-label={label}
        placeholder={hint}
      />
      {children}
    </form>
  );
}

type Options = [value: string, label: string][];

/** A select field of a search form. Its value is kept in the page's URL. */
export function Select(props: { name: string; label: string; options: Options }) {
  const [query] = useQuery();
  return (
    <select
      class="input"
      name={props.name}
      aria-label={props.label}
      value={query.get(props.name) ?? ""}
    >
      {props.options.map(([value, label]) => (
        <option value={value}>{label}</option>
      ))}
    </select>
  );
}
