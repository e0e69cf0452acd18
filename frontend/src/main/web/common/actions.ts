/** The server's decision on one action. It is missing if the caller's role can never take it. */
export type Decision = { allowed: boolean; reason?: string; cause?: string } | undefined;

/** Whether the caller can take the action now: `can(order.actions.pack)`. */
export const can = (action: Decision) => action?.allowed === true;

/** Whether the action is blocked by one of these problem codes or causes. */
export const isBlockedBy = (action: Decision, ...reasons: string[]) =>
  reasons.some((it) => it === action?.reason || it === action?.cause);

/** Whether the action is one for this order, even if something blocks it now. */
export const applies = (action: Decision) =>
  !!action &&
  !isBlockedBy(
    action,
    "WRONG_STATUS",
    "NO_EFFECT",
    "NOT_FOR_DELIVERY",
    "NOT_FOR_PICKUP",
    "METHOD_NOT_OFFERED",
  );
