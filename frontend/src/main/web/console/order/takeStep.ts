import { apiPath, type BodyOf } from "../../common/apiPath";
import { call } from "../../common/session";

type Name = "packing" | "readiness" | "shipment" | "cancellation";

/** A step that staff take with an order, and the body that belongs to it. */
export type Step =
  | [name: "packing"]
  | { [N in Name]: [name: N, body: BodyOf<"POST", `/api/orders/{id}/${N}`>] }[Name];

/** Returns the order as it is after the step. */
export const takeStep = (id: string, ...[name, body]: Step) =>
  call("POST", apiPath(`/api/orders/{id}/${name}`, { id }), { body });

/** @param deliveredOn the day of delivery in the shop's time zone */
export const recordDelivery = (id: string, deliveredOn: string) =>
  call("POST", apiPath("/api/orders/{id}/delivery", { id, deliveredOn }));
