import { useState } from "preact/hooks";
import { messages } from "../messages";
import { call } from "./session";
import { useAction } from "./useAction";
import { awaitLink, user } from "./user";

/**
 * Sends the link that confirms the user's email address. A guest gets a login link.
 *
 * @param then the page that a login link opens
 */
export function ResendLink({ then = location.pathname }: { then?: string }) {
  const { isBusy, problem, run } = useAction();
  const [isSent, setSent] = useState(false);
  const text = messages.resendLink;
  const send = () =>
    run(async () => {
      await call("POST", "/api/users/me/confirmations");
      const current = user.get();
      awaitLink(then, current?.guest ? current.email : undefined);
      setSent(true);
    });
  if (isSent) return <strong role="status">{text.done}</strong>;
  if (problem?.code === "TOO_MANY_REQUESTS") return <strong role="status">{text.tooMany}</strong>;
  return (
    <button class="button" type="button" aria-disabled={isBusy} onClick={send}>
      {problem ? text.again : user.get()?.guest ? text.send : text.button}
    </button>
  );
}
