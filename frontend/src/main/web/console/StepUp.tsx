import { useEffect, useId, useRef, useState } from "preact/hooks";
import { CurrentPassword } from "../common/CurrentPassword";
import { Failure } from "../common/Failure";
import { fieldsOf } from "../common/Field";
import { remember, type User } from "../common/user";
import { Code } from "../common/TwoFactor";
import { call, get, stepUp } from "../common/session";
import { useAction } from "../common/useAction";
import { useLoaded } from "../common/useLoaded";
import { requestPasskey, canUsePasskeys } from "../common/webAuthn";
import { passkeyTexts } from "../messages/later";
import { text } from "./text";

type Props = { of: User; needsCode: boolean };

type Resolver = (hasLoggedIn: boolean) => void;

/** Asks for a new login when the API demands one. The rejected requests are then sent again. */
export function StepUp(props: Props) {
  const [waiting, setWaiting] = useState<Resolver[]>([]);
  stepUp.prompt = () => new Promise((resolve) => setWaiting((earlier) => [...earlier, resolve]));
  const resolveAll: Resolver = (hasLoggedIn) => {
    setWaiting([]);
    waiting.forEach((resolve) => resolve(hasLoggedIn));
  };
  return waiting.length > 0 ? <LoginDialog {...props} onClose={resolveAll} /> : null;
}

function LoginDialog({ of: user, needsCode, onClose }: Props & { onClose: Resolver }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();
  const { isBusy, problem, run } = useAction();
  const passkeys = useLoaded(canUsePasskeys() ? "/api/users/me/passkeys" : undefined).data;
  useEffect(() => dialog.current!.showModal(), []);
  const logInWithPassword = (event: SubmitEvent) => {
    const body = fieldsOf<"email" | "password" | "code">(event);
    void run(async () => {
      await call("POST", "/api/session", { body });
      dialog.current!.close("loggedIn");
    });
  };
  const logInWithPasskey = async () => {
    await call("POST", "/api/session/passkey", { body: await requestPasskey() });
    const owner = await get("/api/users/me");
    if (owner.id === user.id) return dialog.current!.close("loggedIn");
    // The device has offered the passkey of another account, which has not asked for the change.
    remember(owner);
    location.reload();
  };
  return (
    <dialog
      ref={dialog}
      aria-labelledby={id}
      onClose={() => onClose(dialog.current!.returnValue === "loggedIn")}
    >
      <form class="stack" onSubmit={logInWithPassword}>
        <h2 id={id}>{text.stepUp.title}</h2>
        <p>{text.stepUp.detail}</p>
        {/* Password managers choose the account by this field. */}
        <input name="email" autocomplete="username" value={user.email} hidden />
        <CurrentPassword name="password" />
        {needsCode && <Code />}
        <Failure of={problem} />
        <div class="row">
          <button class="button primary" aria-disabled={isBusy}>
            {text.stepUp.confirm}
          </button>
          {!!passkeys?.length && (
            <button
              class="button"
              type="button"
              aria-disabled={isBusy}
              onClick={() => void run(logInWithPasskey)}
            >
              {passkeyTexts.use}
            </button>
          )}
          <button class="link" type="button" onClick={() => dialog.current!.close()}>
            {text.closeDialog}
          </button>
        </div>
      </form>
    </dialog>
  );
}
