import { apiPath } from "../../common/apiPath";
import type { Order } from "../../common/api";
import { postOnce } from "../../common/postOnce";
import type { OrderProps } from "./OrderProps";

export const isPaid = ({ status }: Order) => status === "PREPARING" || status === "READY";

export async function cancel({ order, reload }: OrderProps, body: object) {
  await postOnce(apiPath("/api/orders/{id}/cancellation", { id: order.id }), body);
  await reload();
}
