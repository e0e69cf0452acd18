import { useState } from "preact/hooks";
import { messages } from "../messages";
import { call } from "./session";
import { useAction } from "./useAction";

/** Sends the link that confirms the user's email address once more. */
export function ResendLink() {
  const { isBusy, problem, run } = useAction();
  const [isSent, setSent] = useState(false);
  const text = messages.resendLink;
  const send = () =>
    run(async () => {
      await call("POST", "/api/users/me/confirmations");
      setSent(true);
    });
  if (isSent) return <strong role="status">{text.done}</strong>;
  if (problem?.code === "TOO_MANY_REQUESTS") return <strong role="status">{text.tooMany}</strong>;
  return (
    <button class="button" type="button" aria-disabled={isBusy} onClick={send}>
      {problem ? text.again : text.button}
    </button>
  );
}
