import { apiPath } from "../../common/apiPath";
import { day, number, time } from "../../common/format";
import { itemsOf } from "../../common/sales";
import type { Allocation } from "../api";
import { Board } from "../Board";
import { sumOf } from "../release/sumOf";
import { Rows } from "../Rows";
import { text } from "../text";
import paths from "../paths.json";

const BADGES: Partial<Record<Allocation["status"], string>> = {
  SHORT: "danger",
  OPEN: "success",
  KEPT: "warning",
  CLOSED: "ended",
};

export const AllocationState = ({
  of: { status, totals },
}: {
  of: Pick<Allocation, "status" | "totals">;
}) =>
  status === "OPEN" && totals?.customers === 0 ? (
    <span class="badge warning">{text.allocation.noList}</span>
  ) : (
    <span class={`badge ${BADGES[status] ?? ""}`}>{text.allocation.states[status]}</span>
  );

export function AllocationsPage() {
  return (
    <Board
      title={text.areas.allocations}
      action={
        <a class="button primary" href={paths.newAllocation}>
          {text.allocation.plan}
        </a>
      }
    >
      <Rows
        title={text.areas.allocations}

        path={apiPath("/api/allocations", { size: 25 })}
        idOf={({ id }) => id}
        columns={[
          {
            title: text.name,
            cell: ({ id, name }) => <a href={`/console/allocations/${id}`}>{name}</a>,
          },
          { title: text.state, cell: (it) => <AllocationState of={it} /> },
          { title: text.allocation.until, cell: ({ endsAt }) => `${day(endsAt)} ${time(endsAt)}` },
          {
            title: text.bottles,
            cell: (it) => number(sumOf(itemsOf(it), "quantity")),
            isAmount: true,
          },
        ]}
        none={text.allocation.none}
        isPaged
      />
    </Board>
  );
}
