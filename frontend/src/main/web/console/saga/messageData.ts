import type { Saga } from "../api";
import type { Row } from "./stages";

/** An allow-list of text fields, so that a new field with personal data is left out by default. */
const SHOWN = /^(commandId|orderId|productId|reason|problem|method|kind|en|\w+(At|Until))$/;

const withoutPersonalData = (key: string, value: unknown) =>
  typeof value === "string" && !SHOWN.test(key) ? undefined : value;

/**
 * Returns a message's data as JSON. The log stores only what the orchestrator received, so the other
 * messages are described by the saga's own data.
 */
export function dataOf({ message, commandId, attempt, service, kind, reason }: Row, saga: Saga) {
  const hasLines = service === "product-service" || kind === "PLACED";
  const lines = hasLines
    ? saga.lines.map(({ productId, quantity }) => ({ productId, quantity }))
    : undefined;
  const data = message ?? { commandId, orderId: saga.orderId, attempt, reason, lines };
  return JSON.stringify(data, withoutPersonalData, 2);
}

type Rejection = { problem?: string; shortages?: { requested: number; available: number }[] };

export const rejectionIn = ({ message }: Row) => (message ?? {}) as Rejection;
