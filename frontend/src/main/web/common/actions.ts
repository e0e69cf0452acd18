/** The server's decision on one action. It is missing if the caller's role can never take it. */
export type Decision = { allowed: boolean; reason?: string } | undefined;

/** Whether the caller can take the action now: `can(order.actions.pack)`. */
export const can = (action: Decision) => action?.allowed === true;

/** Whether the request would be rejected with one of these problem codes. */
export const isBlockedBy = (action: Decision, ...reasons: string[]) =>
  action?.reason !== undefined && reasons.includes(action.reason);
