import type { PageOf } from "../../common/api";
import { apiPath, atPage, type ListPath, type PathFor, type RowOf } from "../../common/apiPath";
import { getIfExists } from "../../common/getIfExists";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { shop } from "../../common/shop";

const size = 100;

/** Everything that the shop stores about the user, gathered from the services. */
export async function userData() {
  const orders = [];
  for (const order of await all(apiPath("/api/orders", { size }))) {
    const { id } = order;
    orders.push({
      ...order,
      timeline: await load(apiPath("/api/orders/{id}/timeline", { id })),
      refunds: await load(apiPath("/api/orders/{id}/refunds", { id })),
      withdrawals: await load(apiPath("/api/orders/{id}/withdrawals", { id })),
      ...(shop.invoices !== undefined && {
        billing: await load(apiPath("/api/orders/{id}/invoices", { id })),
      }),
    });
  }
  return {
    user: await load("/api/users/me"),
    record: await load("/api/users/me/record"),
    logins: await load("/api/users/me/logins"),
    passkeys: await load("/api/users/me/passkeys"),
    providers: await load("/api/users/me/providers"),
    orders,
    coupons: await all(apiPath("/api/coupons", { size })),
    placesInReleases: await places(await all(apiPath("/api/sales", { size })), (id) =>
      apiPath("/api/sales/{id}/entries/me", { id }),
    ),
    placesForCoupons: await places(
      await all(apiPath("/api/coupon-campaigns", { size })),
      (campaignId) => apiPath("/api/coupon-campaigns/{campaignId}/claims/me", { campaignId }),
    ),
    allocations: await load("/api/allocations/me"),
    restockNotices: await load("/api/restock-subscriptions"),
    releaseReminders: await load("/api/release-reminders"),
    emails: await all(apiPath("/api/notifications/mine", { size })),
  };
}

async function places(
  lists: { id: string; name: string }[],
  pathOf: (id: string) => PathFor<"GET", { outcome: string }>,
) {
  const found = [];
  for (const { id, name } of lists) {
    const place = await load(pathOf(id));
    if (place) found.push({ name, ...place });
  }
  return found;
}

async function all<P extends ListPath>(path: P) {
  const rows: RowOf<P>[] = [];
  for (let page = 0, pages = 1; page < pages; page++) {
    const response = (await load(atPage(path, page))) as PageOf<RowOf<P>>;
    rows.push(...response.content);
    pages = response.page.totalPages;
  }
  return rows;
}

/** Loads a resource, and returns undefined if it does not exist. */
const load = <P extends PathFor<"GET">>(path: P) => retryWhenLimited(() => getIfExists(path));
