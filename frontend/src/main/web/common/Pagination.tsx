import { messages } from "../messages";
import { useQuery } from "./router";

type Props = { number: number; pages: number; parameter?: string };

/**
 * Links to the first page, the last page and the neighbours of the current one. The page number is
 * in the URL, and counts from 0. A second list on the same page needs a `parameter` of its own.
 */
export function Pagination({ number, pages, parameter = "page" }: Props) {
  const [query] = useQuery();
  const to = (page: number) => {
    query.set(parameter, String(page));
    return `?${query}`;
  };
  const visiblePages = [...new Set([0, number - 1, number, number + 1, pages - 1])].filter(
    (page) => page >= 0 && page < pages,
  );
  return (
    <nav class="pagination" aria-label={messages.shelf.pages}>
      {visiblePages.map((page, index) => (
        <>
          {page - visiblePages[index - 1]! > 1 && <i aria-hidden="true">…</i>}
          {page === number ? (
            <span aria-current="page">{page + 1}</span>
          ) : (
            <a href={to(page)}>{page + 1}</a>
          )}
        </>
      ))}
      {number + 1 < pages && (
        <a href={to(number + 1)} rel="next">
          {messages.shelf.next}
        </a>
      )}
    </nav>
  );
}
