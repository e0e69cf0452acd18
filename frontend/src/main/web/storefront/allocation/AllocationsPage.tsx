import { releaseTexts } from "../../messages/later";
import type { OwnAllocation } from "../../common/api";
import { Page } from "../../common/Page";
import { useLoaded, type Loaded } from "../../common/useLoaded";
import { sharesOf } from "../../common/sales";
import { Unloaded } from "../Unloaded";
import { AllocationCard } from "./AllocationCard";

/**
 * Lists all allocations that the customer was offered. The emails about allocations link to this
 * page.
 */
export function AllocationsPage() {
  const loaded = useLoaded("/api/allocations/me", () => 30_000);
  if (!loaded.data) return <Unloaded loaded={loaded} />;
  const text = releaseTexts.allocation;
  return (
    <Page title={text.title} class="account stack">
      <h1>{text.title}</h1>
      {loaded.data.length === 0 && <p>{text.none}</p>}
      {loaded.data.map((it) => (
        <AllocationCard key={it.saleId} allocation={it} reload={loaded.reload} />
      ))}
    </Page>
  );
}

/**
 * Shows, on the first page, the allocations on which the customer can still decide or for which a
 * payment is due.
 */
export function OpenAllocations({ data = [], reload }: Loaded<OwnAllocation[]>) {
  return (
    <>
      {data
        .filter(
          (allocation) =>
            allocation.status === "OPEN" ||
            sharesOf(allocation)
              .flatMap((it) => it.orders)
              .some(({ paid }) => !paid),
        )
        .map((it) => (
          <AllocationCard key={it.saleId} allocation={it} reload={reload} isBrief />
        ))}
    </>
  );
}
