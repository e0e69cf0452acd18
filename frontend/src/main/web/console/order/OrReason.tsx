import type { ComponentChildren } from "preact";
import { can, type Decision } from "../../common/actions";
import { DialogButton } from "../Action";
import { text } from "../text";

/** What keeps an order in the shop although its page shows no hold. */
const OBSTACLES = [
  "SHIPPING_STOPPED",
  "REPLACEMENT_NOT_PAID_FOR",
  "BOX_NOT_PACKED",
  "CONTENTS_CHANGED",
  "ADDRESS_CHANGED",
] as const;

/** Explains why a step of the fulfilment is blocked, if staff could not tell otherwise. */
export function obstacleTo(step: Decision) {
  const code = OBSTACLES.find((it) => it === step?.reason);
  return code && text.problems[code];
}

type Props = {
  action: Decision;
  title: string;
  /** Why the action is blocked. Without it, a blocked action has no button. */
  reason: string | undefined;
  isMain?: boolean;
  children: ComponentChildren;
};

/** Shows an action that is allowed, or else a button that tells why it is not. */
export function OrReason({ action, title, reason, isMain = false, children }: Props) {
  if (can(action)) return <>{children}</>;
  return reason ? (
    <DialogButton title={title} isMain={isMain}>
      <p class="notice warning">{reason}</p>
    </DialogButton>
  ) : null;
}
