import { useId } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { itemsOf } from "../../common/sales";
import { useLoaded } from "../../common/useLoaded";
import type { Allocation, AllocationItem } from "../api";
import { text } from "../text";

/** Converts the field's value to the form that the API expects. */
export const leftoverOf = (chosen: string): Allocation["leftover"] =>
  chosen === "SALE" || chosen === "STAFF"
    ? { to: chosen }
    : { to: "RELEASE", targetReleaseId: chosen };

/**
 * Lets staff choose what happens to the bottles that customers do not take. A release can be chosen
 * only once the allocation's wine is known.
 */
export function LeftoverChoice({ of: allocation }: { of?: AllocationItem }) {
  const id = useId();
  const sales = useLoaded(allocation && apiPath("/api/sales", { size: 100 }));
  const releases = (sales.data?.content ?? []).filter(
    (sale) =>
      !sale.ballot &&
      itemsOf(sale).some((it) => it.productId === allocation?.productId && it.status !== "CLOSED"),
  );
  const chosen = allocation?.leftover.targetReleaseId ?? allocation?.leftover.to ?? "STAFF";
  const words = text.allocation;
  // The saved release is always an option, or saving would choose the first one in its place.
  const target = allocation?.leftover.targetReleaseId;
  const isUnlisted = target && !releases.some(({ id }) => id === target);
  const options = [
    ["STAFF", words.destinations.STAFF],
    ["SALE", words.destinations.SALE],
    ...releases.map(({ id, name }) => [id, `${words.destinations.RELEASE}${text.colon} ${name}`]),
    ...(isUnlisted ? [[target, words.destinations.RELEASE]] : []),
  ];
  return (
    <div class="field">
      <label for={id}>{words.leftover}</label>
      <select
        class="input"
        id={id}
        name="leftover"
        aria-describedby={`${id}-hint`}
        ref={(select) => {
          // The option is chosen here and not with `selected`, which would undo the user's choice
          // each time the page is updated.
          for (const it of select?.options ?? []) {
            if (it.defaultSelected !== (it.value === chosen)) it.toggleAttribute("selected");
          }
        }}
      >
        {options.map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
      <p class="hint" id={`${id}-hint`}>
        {words.leftoverHint}
      </p>
    </div>
  );
}
