import type { PathFor } from "../common/apiPath";
import { messages } from "../messages";
import { call, isRejection } from "../common/session";
import { ConfirmButton } from "../common/ConfirmButton";

type Props = {
  path: PathFor<"DELETE">;
  reload: () => Promise<unknown>;
  text?: Record<"leave" | "leaveTitle" | "leaveDetail" | "stay", string>;
};

/** The button with which a customer leaves a waitlist, an entry queue or a lottery. */
export function LeaveButton({ path, reload, text = messages.waitlist }: Props) {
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
