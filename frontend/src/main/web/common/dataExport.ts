import type { Order, PageOf } from "./api";
import { apiPath, atPage, type ListPath, type PathFor, type RowOf } from "./apiPath";
import { getIfExists } from "./getIfExists";
import { retryWhenLimited } from "./retryWhenLimited";
import { shop } from "./shop";

/** Adds to each order what a data export has about it. */
export async function withDetails(listed: Order[]) {
  const orders = [];
  for (const order of listed) {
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
  return orders;
}

export async function all<P extends ListPath>(path: P) {
  const rows: RowOf<P>[] = [];
  for (let page = 0, pages = 1; page < pages; page++) {
    const response = (await load(atPage(path, page))) as PageOf<RowOf<P>>;
    rows.push(...response.content);
    pages = response.page.totalPages;
  }
  return rows;
}

/** Loads a resource, and returns undefined if it does not exist. */
export const load = <P extends PathFor<"GET">>(path: P) =>
  retryWhenLimited(() => getIfExists(path));
