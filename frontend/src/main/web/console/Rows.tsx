import type { ComponentChildren } from "preact";
import { useRef, useEffect, useState } from "preact/hooks";
import { announce } from "../common/announce";
import type { PageOf } from "../common/api";
import { atPage, entered, withoutExactTotal, type ListPath, type RowOf } from "../common/apiPath";
import { Failure } from "../common/Failure";
import { number } from "../common/format";
import { Pagination } from "../common/Pagination";
import { useQuery } from "../common/router";
import { ownChanges } from "../common/session";
import { useLoaded, type Loaded } from "../common/useLoaded";
import { Table } from "./Board";
import { Section } from "./Section";
import { text } from "./text";

const POLL_MILLIS = 5_000;

/** Replaces a row after an action has changed it. */
type Update<T> = (row: T) => void;

export type Column<T> = {
  title: string;
  /** Renders a cell. `isOver` is true if the row has left the list since it was first shown. */
  cell: (row: T, update: Update<T>, isOver: boolean) => ComponentChildren;
  isAmount?: boolean;
};

type Props<P, T> = {
  title: string;
  span?: number;
  /** The path of a paged list of the API. */
  path: P;
  /** The loaded list, if the caller loads it itself. */
  loaded?: Loaded<PageOf<T>>;
  idOf: (row: T) => string;
  columns: Column<T>[];
  /** Shown if the list is empty. */
  none: string;
  /** Whether the list has pages, with the parameter `page` in the address. */
  isPaged?: boolean;
  /** Whether only the top of a longer list is shown. The total number of rows is then left out. */
  isTop?: boolean;
  aside?: ComponentChildren;
};

/** Takes the named parameters of the page's URL, for a query of the API. */
export const useSearch = <Name extends string>(names: Name[]) => entered(useQuery()[0], names);

/** Whether the user is working in a list, so that its rows must not move. */
const isInUse = (list: Element | null) =>
  !!list?.matches(":focus-within, :has(:checked, dialog[open])");

/**
 * A list that is kept up to date. While the user works in it or points at it, its rows stay in place
 * and new ones wait behind a button. The user's own changes elsewhere on the page appear at once.
 */
export function Rows<P extends ListPath>(props: Props<P, RowOf<P>>) {
  type T = RowOf<P>;
  const { title, span, path, idOf, columns, none, isPaged = false, isTop, aside } = props;
  const [query] = useQuery();
  const page = isPaged ? Number(query.get("page") ?? 0) : 0;
  const search = withoutExactTotal(page ? atPage(path, page) : path);
  const fetched = useLoaded(props.loaded ? undefined : search, () => POLL_MILLIS) as Loaded<
    PageOf<T>
  >;
  const { data, problem, isUnavailable, isStale, reload } = props.loaded ?? fetched;
  const [displayed, setDisplayed] = useState<{ search: string; rows: T[] }>();
  const list = useRef<HTMLTableSectionElement>(null);
  const isOwnChange = useRef(false);

  const isWhole = data?.page.totalPages === 1 || data?.content.length === 0;
  const changes = ownChanges.use();
  const [changesAtStart] = useState(changes);
  useEffect(() => {
    if (changes === changesAtStart) return;
    isOwnChange.current = !isInUse(list.current);
    if (isOwnChange.current) void reload();
  }, [changes]);

  useEffect(() => {
    if (!data) return;
    const isHeld =
      !isOwnChange.current && (isInUse(list.current) || list.current?.matches(":hover"));
    isOwnChange.current = false;
    const latest = new Map(data.content.map((row) => [idOf(row), row]));
    setDisplayed((before) => {
      if (before?.search !== search) return { search, rows: data.content };
      if (isHeld) return { search, rows: before.rows.map((row) => latest.get(idOf(row)) ?? row) };
      // A row that has left the list stays, and says what has become of it.
      const rows = [...data.content];
      if (isWhole)
        before.rows.forEach((row, index) => latest.has(idOf(row)) || rows.splice(index, 0, row));
      return { search, rows };
    });
  }, [data]);

  // A rejected search has no results, and must not keep those of the previous one.
  const rows = (problem && displayed?.search !== search ? undefined : displayed?.rows) ?? [];
  const displayedIds = new Set(rows.map(idOf));
  const listed = new Set(data?.content.map(idOf));
  const fresh = page === 0 ? [...listed].filter((id) => !displayedIds.has(id)).length : 0;
  const isOver = (row: T) => isWhole && !listed.has(idOf(row));
  const update: Update<T> = (changed) =>
    setDisplayed({
      search,
      rows: rows.map((row) => (idOf(row) === idOf(changed) ? changed : row)),
    });

  useEffect(() => {
    if (fresh > 0) announce(text.newRows({ count: fresh, list: title }));
  }, [fresh > 0]);

  return (
    <Section
      title={title}
      {...(span && { span })}
      isBusy={isStale}
      aside={
        <div class="row">
          {data && !isTop && !isStale && (
            <span class="soft">
              {number(data.page.totalElements)}
              {data.page.totalIsLowerBound && "+"}
            </span>
          )}
          {(fresh > 0 || rows.some(isOver)) && (
            <button
              class="button"
              type="button"
              onClick={() => setDisplayed({ search, rows: data!.content })}
            >
              {fresh > 0 ? text.showNew({ count: fresh }) : text.refreshList}
            </button>
          )}
          {aside}
        </div>
      }
    >
      {rows.length > 0 && (
        <Table label={title}>
          <thead>
            <tr>
              {columns.map((column) => (
                <th scope="col" class={column.isAmount ? "amount" : ""}>
                  {column.title}
                </th>
              ))}
            </tr>
          </thead>
          <tbody ref={list}>
            {rows.map((row) => (
              <tr key={idOf(row)} class={isOver(row) ? "over" : ""}>
                {columns.map((column) => (
                  <td class={column.isAmount ? "amount" : ""}>
                    {column.cell(row, update, isOver(row))}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      <Failure of={problem} />
      {isUnavailable ? (
        <p role="status">{text.serviceUnavailable}</p>
      ) : (
        data?.content.length === 0 && !isStale && rows.length === 0 && <p class="soft">{none}</p>
      )}
      {isPaged && data && data.page.totalPages > 1 && (
        <Pagination number={page} pages={data.page.totalPages} />
      )}
    </Section>
  );
}
