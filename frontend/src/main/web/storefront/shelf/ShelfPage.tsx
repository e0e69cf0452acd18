import { useEffect, useRef } from "preact/hooks";
import { apiPath, entered } from "../../common/apiPath";
import { messages } from "../../messages";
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
import { ReleaseBanner } from "../../common/ReleaseBanner";
import { Welcome } from "./Welcome";
import { FurtherSales } from "./FurtherSales";
import { byDeadline } from "../../common/nextDeadline";
import { openingOf } from "../../common/openingOf";
import { CURRENT_SALES, hasChances, salesOf } from "../../common/sales";
import { Pagination } from "../../common/Pagination";
import { RemindMe } from "../release/RemindMe";

const everyHalfMinute = () => 30_000;

/**
 * Whether the visitor is searching. It stays true while an emptied search field has the focus, so
 * that returning content does not push the field off the screen.
 */
function useSearching(query: URLSearchParams) {
  const was = useRef(false);
  was.current =
    [...query.keys()].some((it) => it !== "lang") ||
    (was.current && !!document.activeElement?.closest("[role=search]"));
  return was.current;
}

/**
 * Shows the current sales and all wines. During a search, which is kept in the URL, the results come
 * first.
 */
export function ShelfPage() {
  const [query] = useQuery();
  const isSearching = useSearching(query);
  const wines = useLoaded(
    apiPath("/api/products", { ...searchOf(query), ...entered(query, ["page"]) }),
    everyHalfMinute,
  );
  const sales = useLoaded(CURRENT_SALES, everyHalfMinute);
  const releases = sales.data?.content ?? [];
  const deadlines = byDeadline(releases.filter(hasChances), openingOf);
  const first = deadlines.find(
    ({ sale, deadline }) => sale.status !== "SOLD_OUT" && deadline.of !== "draw",
  )?.sale;
  const further = isSearching ? [] : deadlines.filter(({ sale }) => sale !== first);
  const listed = wines.data?.content.find(({ id }) => id === first?.productId);
  const released = useLoaded(
    first && wines.data && !listed
      ? apiPath("/api/products/{id}", { id: first.productId })
      : undefined,
  );
  const hasCards = !isSearching && isLoggedIn();
  const allocations = useLoaded(isLoggedIn() ? "/api/allocations/me" : undefined);
  const cases = useLoaded(apiPath("/api/mixed-cases", entered(query, ["q"]))).data;
  const later = useLaterPages(hasCards || !!cases?.length);
  // Creating the first date format is slow. Doing it while the wines load keeps it from delaying
  // them.
  useEffect(() => void setTimeout(time, 0, now()), []);
  if (!wines.data) return <Unloaded loaded={wines} />;
  if (!sales.data) return <Unloaded loaded={sales} />;

  const { content, page, match = "EXACT" } = wines.data;
  const next = !isSearching && first;
  const wineOfNext = [listed, released.data].find((it) => it?.id === first?.productId);
  // The page waits for the release's wine, because a picture or a longer name that arrived later
  // would push the wines down.
  if (next && !wineOfNext && !released.data && !released.problem)
    return <Unloaded loaded={released} />;
  // The card of an allocation would also push the wines down if it arrived later.
  const areCardsKnown = allocations.data
    ? allocations.data.length === 0 || later
    : allocations.problem || allocations.isUnavailable;
  if (hasCards && !areCardsKnown) return <Unloaded loaded={allocations} />;

  const Heading = next ? "h2" : "h1";
  const text = messages.shelf;

  return (
    <Page title={text.title}>
      {hasCards && typeof later === "object" && <later.OpenAllocations {...allocations} />}
      {!isSearching && <Welcome />}
      {next && <ReleaseBanner RemindMe={RemindMe} sale={next} wine={wineOfNext} />}
      {further.length > 0 && <FurtherSales sales={further} wines={content} />}
      <section class="stack wide" aria-labelledby="wines" aria-busy={wines.isStale}>
        <Filters>
          <Heading id="wines">{text.count({ wines: page.totalElements })}</Heading>
        </Filters>
        {content.length > 0 && match !== "EXACT" && <p role="status">{text.similar}</p>}
        {content.length === 0 && isSearching && (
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
              {...salesOf(wine, releases, allocations.data)}
            />
          ))}
        </ul>
        {page.totalPages > 1 && <Pagination number={page.number} pages={page.totalPages} />}
      </section>
      {cases && typeof later === "object" && <later.MixedCases of={cases} />}
    </Page>
  );
}
