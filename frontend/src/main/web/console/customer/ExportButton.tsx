import { apiPath } from "../../common/apiPath";
import { all, load, withDetails } from "../../common/dataExport";
import { saveFile } from "../../common/saveFile";
import type { User } from "../../common/user";
import { Action } from "../Action";
import { text } from "../text";

const size = 100;
const words = text.customerRecord;

/** Downloads everything that the shop stores about a customer, for a GDPR access request. */
export const ExportButton = ({ of: { id } }: { of: User }) => (
  <Action
    title={words.export}
    button={words.download}
    successMessage={words.exported}
    action={async () => {
      const data = JSON.stringify(await customerData(id), undefined, 2);
      saveFile(`customer-${id}.json`, "application/json", data);
    }}
  >
    <p>{words.exportDetail}</p>
  </Action>
);

const customerData = async (id: string) => ({
  user: await load(apiPath("/api/users/{id}", { id })),
  record: await load(apiPath("/api/users/{id}/record", { id })),
  logins: await load(apiPath("/api/users/{id}/logins", { id })),
  passkeys: await load(apiPath("/api/users/{id}/passkeys", { id })),
  providers: await load(apiPath("/api/users/{id}/providers", { id })),
  orders: await ordersWithNotes(id),
  coupons: await load(apiPath("/api/customers/{id}/claims", { id, all: true })),
  sales: await load(apiPath("/api/customers/{id}/participations", { id, all: true })),
  restockNotices: await load(apiPath("/api/customers/{id}/restock-subscriptions", { id })),
  releaseReminders: await load(apiPath("/api/customers/{id}/release-reminders", { id })),
  emails: await all(apiPath("/api/notifications", { customerId: id, size })),
});

async function ordersWithNotes(id: string) {
  const listed = await all(apiPath("/api/customers/{id}/orders", { id, size }));
  const orders = [];
  for (const order of await withDetails(listed)) {
    const notes = await load(apiPath("/api/orders/{id}/notes", { id: order.id }));
    orders.push({ ...order, notes });
  }
  return orders;
}
