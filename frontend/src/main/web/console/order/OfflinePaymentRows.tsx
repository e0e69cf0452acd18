import type { Order } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { canPayOffline } from "../../common/shop";
import { useLoaded } from "../../common/useLoaded";
import { Rows, type Column } from "../Rows";
import { text } from "../text";

type Props = {
  title: string;
  filter: { state: "AWAITED"; method: "AT_PICKUP" } | { state: "MISSING" | "SURPLUS" };
  columns: Column<Order>[];
};

/** A list that a shop without payment at pick-up or by transfer sees only if it has rows. */
export function OfflinePaymentRows({ filter, ...list }: Props) {
  const path = apiPath("/api/offline-payments", { ...filter, size: 100 });
  const loaded = useLoaded(path, () => 5_000);
  if (!canPayOffline && !loaded.data?.content.length) return null;
  return (
    <Rows {...list} path={path} loaded={loaded} idOf={({ id }) => id} none={text.offline.none} />
  );
}
