/** This file is never run. `npm run typecheck` fails if one of its wrong calls compiles. */
import { expectTypeOf } from "vitest";
import type { Order } from "../../main/web/common/api";
import { apiPath, entered } from "../../main/web/common/apiPath";
import { postOnce } from "../../main/web/common/postOnce";
import { call, get } from "../../main/web/common/session";
import { useLoaded } from "../../main/web/common/useLoaded";

declare const id: string;
const order = apiPath("/api/orders/{id}", { id });
const deadline = apiPath("/api/orders/{id}/deadline", { id });

export async function responses() {
  expectTypeOf(await get(order)).toEqualTypeOf<Order>();
  expectTypeOf(await call("PUT", deadline, { body: { until: "" } })).toEqualTypeOf<Order>();
  expectTypeOf(await postOnce("/api/orders", { lines: [] })).toEqualTypeOf<Order>();
  expectTypeOf(await call("DELETE", "/api/session")).toBeUndefined();
}

export function useInvalidPaths() {
  expectTypeOf(useLoaded(order).data).toEqualTypeOf<Order | undefined>();
  // @ts-expect-error The API has no such path.
  useLoaded("/api/wines");
  // @ts-expect-error The API has no such template.
  apiPath("/api/order/{id}", { id });
  // @ts-expect-error The path is put together by hand.
  useLoaded(`/api/orders/${id}`);
  // @ts-expect-error The placeholder is not filled in.
  useLoaded("/api/orders/{id}");
  // @ts-expect-error The path has no such method.
  void call("DELETE", order);
}

export async function invalidParameters() {
  // @ts-expect-error The id is missing.
  apiPath("/api/orders/{id}", {});
  // @ts-expect-error The query is required.
  await get("/api/pickups");
  // @ts-expect-error Orders have no such status.
  apiPath("/api/orders", { status: "LOST" });
  // @ts-expect-error The path has no such parameter.
  apiPath("/api/orders", { size: 1, ...entered(new URLSearchParams(), ["colour"]) });
}

export async function invalidBodies() {
  // @ts-expect-error The body is missing.
  await call("PUT", deadline);
  // @ts-expect-error The field has another type.
  await call("PUT", deadline, { body: { until: 1 } });
  const misspelled = { lines: [], coupon: "SPRING" };
  // @ts-expect-error The body has no such field.
  await postOnce("/api/orders", misspelled);
  // @ts-expect-error The body has no such field.
  await call("POST", "/api/orders", { body: misspelled });
}
