import { useEffect, useRef } from "preact/hooks";
import { messages } from "../../messages";
import type { Api, OwnAllocation, PageOf, SaleEvent, Wine } from "../../common/api";
import { now } from "../../common/clock";
import { time } from "../../common/format";
import { Page } from "../../common/Page";
import { useQuery } from "../../common/router";
import { isLoggedIn } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { useLaterPages } from "../useLaterPages";
import { Unloaded } from "../Unloaded";
import { Filters, searchOf } from "./Filters";
import { ProductCard } from "../../common/ProductCard";
import { ReleaseBanner } from "./ReleaseBanner";

type Found = Api["FoundProducts"];

const everyHalfMinute = () => 30_000;

/** Stays true while an emptied field has the focus, so that nothing pushes it off the screen. */
function useSearching(query: URLSearchParams) {
  const was = useRef(false);
  was.current =
    String(query) !== "" || (was.current && !!document.activeElement?.closest("[role=search]"));
  return was.current;
}

/** All wines, after the next sale event. The search is in the address; its results come first. */
export function ShelfPage() {
  const [query] = useQuery();
  const isSearching = useSearching(query);
  const wines = useLoaded<Found>(`/api/products?${searchOf(query)}`, everyHalfMinute);
  const events = useLoaded<PageOf<SaleEvent>>("/api/events", everyHalfMinute);
  const releases = (events.data?.content ?? [])
    .filter(({ status }) => status !== "CLOSED")
    .sort((a, b) => a.startsAt.localeCompare(b.startsAt));
  const first = releases.find(({ status }) => status !== "SOLD_OUT");
  const listed = wines.data?.content.find(({ id }) => id === first?.productId);
  const released = useLoaded<Wine>(
    first && wines.data && !listed ? `/api/products/${first.productId}` : undefined,
  );
  const hasCards = !isSearching && isLoggedIn();
  const allocations = useLoaded<OwnAllocation[]>(hasCards ? "/api/allocations/me" : undefined);
  const later = useLaterPages(hasCards);
  // The first date format is slow to create. Done while the wines load, it does not delay them.
  useEffect(() => void setTimeout(time, 0, now()), []);
  if (!wines.data) return <Unloaded loaded={wines} />;
  if (!events.data) return <Unloaded loaded={events} />;

  const { content, page, match = "EXACT" } = wines.data;
  const next = !isSearching && first;
  const wineOfNext = [listed, released.data].find((it) => it?.id === first?.productId);
  // A picture or a longer name that came later would push the wines down.
  if (next && !wineOfNext && !released.data && !released.problem)
    return <Unloaded loaded={released} />;
  // So would the card of an allocation.
  const areCardsKnown = allocations.data
    ? allocations.data.length === 0 || later
    : allocations.problem || allocations.isAway;
  if (hasCards && !areCardsKnown) return <Unloaded loaded={allocations} />;

  const Heading = next ? "h2" : "h1";
  const text = messages.shelf;

  return (
    <Page title={text.title}>
      {hasCards && typeof later === "object" && <later.OpenAllocations {...allocations} />}
      {next && <ReleaseBanner event={next} wine={wineOfNext} />}
      <section class="stack wide" aria-labelledby="wines">
        <Filters>
          <Heading id="wines">{text.count(page.totalElements)}</Heading>
        </Filters>
        {content.length > 0 && match !== "EXACT" && <p role="status">{text.similar}</p>}
        {content.length === 0 && (
          <p>
            {text.none} <a href="/">{text.showAll}</a>
          </p>
        )}
        <ul class="shelf">
          {content.map((wine) => (
            <ProductCard
              key={wine.id}
              Heading={next ? "h3" : "h2"}
              wine={wine}
              release={releases.find(({ productId }) => productId === wine.id)}
            />
          ))}
        </ul>
        {page.totalPages > 1 && <Pagination number={page.number} pages={page.totalPages} />}
      </section>
    </Page>
  );
}

function Pagination({ number, pages }: { number: number; pages: number }) {
  const [query] = useQuery();
  const to = (page: number) => {
    const next = new URLSearchParams(query);
    next.set("page", String(page));
    return `/?${next}`;
  };
  return (
    <nav class="pagination" aria-label={messages.shelf.pages}>
      {Array.from({ length: pages }, (_, page) =>
        page === number ? (
          <span aria-current="page">{page + 1}</span>
        ) : (
          <a href={to(page)}>{page + 1}</a>
        ),
      )}
      {number + 1 < pages && (
        <a href={to(number + 1)} rel="next">
          {messages.shelf.next}
        </a>
      )}
    </nav>
  );
}
