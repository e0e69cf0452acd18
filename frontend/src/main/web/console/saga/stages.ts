import type { LogEntry, SagaState } from "../api";

export type Row = LogEntry & {
  /** The milliseconds since the command that this reply or retry follows was last sent. */
  waited?: number;
  /** Whether a command is retried because its reply did not arrive in time. */
  isTimeout?: boolean;
};

/** The time that a saga spent in one state. */
export type Stage = { state: SagaState; from: string; to?: string; rows: Row[] };

export const isCompensating = (state: SagaState) => state.startsWith("ROLLBACK");

export const isEnded = (state: SagaState) => state === "ORDER_PAID" || state === "ORDER_CANCELED";

export const isSent = ({ kind }: LogEntry) => ["COMMAND", "RESENT", "OUTCOME"].includes(kind);

const REJECTIONS = ["StockRejected", "CouponRejected", "StockCommitRejected", "StockSoldAtPos"];

export const isRejection = ({ messageType = "" }: LogEntry) => REJECTIONS.includes(messageType);

export const between = (from: string, to: string) => Date.parse(to) - Date.parse(from);

/**
 * Groups a log by state. An entry records the state after it, so a received message belongs to the
 * state that it ended, and a sent message to the state that it began.
 */
export function stagesOf(log: LogEntry[]): Stage[] {
  const stages: Stage[] = log[0] ? [{ state: "ORDER_PENDING", from: log[0].at, rows: [] }] : [];
  for (const row of rowsOf(log)) {
    const before = stages.at(-1)!;
    if (before.state !== row.state) {
      before.to = row.at;
      stages.push({ state: row.state, from: row.at, rows: [] });
    }
    (isSent(row) ? stages.at(-1)! : before).rows.push(row);
  }
  return stages;
}

function rowsOf(log: LogEntry[]): Row[] {
  const awaitingReply = new Map<string, string>();
  return log.map((entry, index) => {
    const { commandId, at, kind } = entry;
    if (!commandId) return entry;
    const sentAt = awaitingReply.get(commandId);
    if (isSent(entry)) awaitingReply.set(commandId, at);
    else awaitingReply.delete(commandId);
    const isTimeout = kind === "RESENT" && log[index - 1]?.kind !== "OPERATOR";
    return sentAt ? { ...entry, waited: between(sentAt, at), isTimeout } : entry;
  });
}
