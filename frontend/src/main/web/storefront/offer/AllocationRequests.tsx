import { useState } from "preact/hooks";
import { releaseTexts } from "../../messages/later";
import { titleOf } from "../../common/wineTexts";
import { RequestMore } from "../release/RequestMore";
import type { Offered } from "./choice";

type Props = { sale: string; items: Offered[]; detail?: string };

/**
 * The allocation requests for the wines of an offer. Each needs a request, so they are loaded when
 * unfolded.
 */
export function AllocationRequests({ items, ...request }: Props) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{releaseTexts.request.title}</summary>
      {isOpen && (
        <ul class="lines">
          {items
            .filter((it) => !it.cancellationMessage)
            .map(({ wine }) => (
              <li key={wine.id}>
                <p class="name">{titleOf(wine)}</p>
                <RequestMore {...request} productId={wine.id} pack={wine.packSize} />
              </li>
            ))}
        </ul>
      )}
    </details>
  );
}
