import { can, type Decision } from "../common/actions";
import type { PathFor } from "../common/apiPath";
import { messages } from "../messages";
import { call, isRejection } from "../common/session";
import { ConfirmButton } from "../common/ConfirmButton";

type Props = {
  /** Is left out for a waitlist that the customer can always leave. */
  action?: Decision;
  path: PathFor<"DELETE">;
  reload: () => Promise<unknown>;
  text?: Record<"leave" | "leaveTitle" | "leaveDetail" | "stay", string>;
};

/** The button with which a customer leaves a waitlist, an entry queue or a lottery. */
export function LeaveButton({ action, path, reload, text = messages.waitlist }: Props) {
  if (action && !can(action)) return null;
  const leave = async () => {
    try {
      await call("DELETE", path);
    } catch (error) {
      // The customer left in another tab, or was served just now.
      if (!isRejection(error, "NOT_WAITING")) throw error;
    }
    await reload();
  };
  return (
    <ConfirmButton
      label={text.leave}
      title={text.leaveTitle}
      cancelLabel={text.stay}
      action={leave}
    >
      <p>{text.leaveDetail}</p>
    </ConfirmButton>
  );
}
