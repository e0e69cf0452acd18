import type { Sale } from "../../common/api";
import { sumOf } from "./sumOf";
import { text } from "../text";

type State = Pick<Sale, "status" | "cancellationMessage" | "missing" | "ballot"> &
  Partial<Pick<Sale, "items">>;

const saleBadge = ({ status }: State) =>
  ({ SCHEDULED: "", OPEN: "success", SOLD_OUT: "warning", PAUSED: "warning", CLOSED: "ended" })[
    status
  ];

/** Shows how a release, a ballot or one of their wines stands. */
export function SaleState({ of: it }: { of: State }) {
  const stage = it.status === "CLOSED" || it.status === "PAUSED" ? undefined : it.ballot?.stage;
  const isWaiting = stage === "REVIEW" || stage === "AWAITING_BEACON";
  const state = stage ? text.ballot.stages[stage] : text.saleStates[it.status];
  const missing = it.items ? sumOf(it.items, "missing") : (it.missing ?? 0);
  return (
    <>
      <span class={`badge ${isWaiting ? "warning" : saleBadge(it)}`}>
        {it.cancellationMessage ? text.offer.saleCancelled : state}
      </span>{" "}
      {missing > 0 && <span class="badge danger">{text.missingShort({ units: missing })}</span>}
    </>
  );
}
