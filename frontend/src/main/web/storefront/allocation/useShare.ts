import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { postOnce } from "../../common/postOnce";
import { go } from "../../common/router";
import { call } from "../../common/session";
import { useAction } from "../../common/useAction";

/** The two actions on an allocation: ordering from it, which opens the order, and declining it. */
export function useShare(id: string, reload: () => Promise<void>) {
  const { isBusy, problem, run } = useAction();
  const path = apiPath("/api/sales/{id}/entries", { id });
  const take = (items: Api["NewEntryItem"][]) =>
    void run(async () => {
      try {
        const entry = await postOnce(path, { items });
        go(`/orders/${entry.orderId}`);
      } finally {
        void reload();
      }
    });
  const decline = () =>
    void run(async () => {
      await call("DELETE", apiPath("/api/sales/{id}/entries/me", { id }));
      await reload();
    });
  return { take, decline, isBusy, problem };
}
