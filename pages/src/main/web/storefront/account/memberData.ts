import type { Campaign, Coupon, Order, PageOf, SaleEvent } from "../../common/api";
import { retryWhenLimited } from "../../common/retryWhenLimited";
import { get, Refused } from "../../common/session";

/** Everything that the shop stores about the member, gathered from the services. */
export async function memberData() {
  const orders = [];
  for (const order of await all<Order>("/api/orders")) {
    const path = `/api/orders/${order.id}`;
    orders.push({
      ...order,
      timeline: await load(`${path}/timeline`),
      refunds: await load(`${path}/refunds`),
      withdrawals: await load(`${path}/withdrawals`),
    });
  }
  return {
    member: await load("/api/users/me"),
    record: await load("/api/users/me/record"),
    logins: await load("/api/users/me/logins"),
    providers: await load("/api/users/me/providers"),
    orders,
    coupons: await all<Coupon>("/api/coupons"),
    placesInReleases: await places(await all<SaleEvent>("/api/events"), "/api/events", "entries"),
    placesForCoupons: await places(
      await all<Campaign>("/api/coupon-campaigns"),
      "/api/coupon-campaigns",
      "claims",
    ),
    allocations: await load("/api/allocations/me"),
    restockNotices: await load("/api/restock-subscriptions"),
    releaseReminders: await load("/api/release-reminders"),
    emails: await all("/api/notifications/mine"),
  };
}

async function places(lists: { id: string; name: string }[], path: string, kind: string) {
  const found = [];
  for (const { id, name } of lists) {
    const place = await load<object>(`${path}/${id}/${kind}/me`);
    if (place) found.push({ name, ...place });
  }
  return found;
}

async function all<T>(path: string): Promise<T[]> {
  const rows: T[] = [];
  for (let page = 0, pages = 1; page < pages; page++) {
    const answer = await load<PageOf<T>>(`${path}?size=100&page=${page}`);
    rows.push(...answer!.content);
    pages = answer!.page.totalPages;
  }
  return rows;
}

/** Loads a resource, and returns undefined if it does not exist. */
const load = <T>(path: string): Promise<T | undefined> =>
  retryWhenLimited(() => get<T>(path)).catch((error: unknown) => {
    if (error instanceof Refused && error.problem.status === 404) return undefined;
    throw error;
  });
