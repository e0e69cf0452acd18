import { apiPath, type PathFor } from "../../common/apiPath";
import { all, load, withDetails } from "../../common/dataExport";
import { isRejection } from "../../common/session";

const size = 100;

/** Everything that the shop stores about the user, gathered from the services. */
export async function userData() {
  return {
    user: await load("/api/users/me"),
    record: await load("/api/users/me/record"),
    logins: await load("/api/users/me/logins"),
    passkeys: await load("/api/users/me/passkeys"),
    providers: await load("/api/users/me/providers"),
    orders: await ordersWithRecords(),
    coupons: await all(apiPath("/api/coupons", { size })),
    ...(await participations().catch(noteIfClosed)),
    restockNotices: await load("/api/restock-subscriptions"),
    releaseReminders: await load("/api/release-reminders"),
    emails: await all(apiPath("/api/notifications/mine", { size })),
  };
}

const participations = async () => ({
  placesInReleases: await places(await all(apiPath("/api/sales", { size })), (id) =>
    apiPath("/api/sales/{id}/entries/me", { id }),
  ),
  placesForCoupons: await places(
    await all(apiPath("/api/coupon-campaigns", { size })),
    (campaignId) => apiPath("/api/coupon-campaigns/{campaignId}/claims/me", { campaignId }),
  ),
  allocations: await load("/api/allocations/me"),
});

/** A shop that is not open shows customers no sale, which must not prevent the whole export. */
function noteIfClosed(error: unknown) {
  if (!isRejection(error, "SHOP_NOT_OPEN")) throw error;
  return { placesAndAllocations: "unavailable until the shop opens" };
}

async function ordersWithRecords() {
  const orders = [];
  for (const order of await withDetails(await all(apiPath("/api/orders", { size })))) {
    const record = await load(apiPath("/api/orders/{id}/record", { id: order.id }));
    orders.push({ ...order, ...record });
  }
  return orders;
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
