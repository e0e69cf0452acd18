import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Api } from "./api";
import { accountTexts } from "../messages/later";
import { Change } from "./Change";
import { Field, type Fields } from "./Field";
import { logOut } from "./user";
import { call, refresh } from "./session";
import { useLoaded } from "./useLoaded";
import { CurrentPassword } from "./CurrentPassword";

const OWN = "/api/users/me/two-factor";

type Enrolment = Api["Enrolment"];

type Props = {
  /** Shows the form without a click. */
  isOpen?: boolean;
  /** Shown instead of the form that switches it off. */
  whenOn?: ComponentChildren;
  onConfirmed?: () => void;
};

/** Users protect their accounts with the codes of an app on their phone. */
export function TwoFactor({ isOpen = false, whenOn, onConfirmed }: Props) {
  const { data, reload } = useLoaded(OWN);
  const [enrolment, setEnrolment] = useState<Enrolment>();
  const [recoveryCodes, setRecoveryCodes] = useState<string[]>();
  const text = accountTexts.twoFactor;
  if (!data) return null;

  if (data.on)
    return (
      <>
        {recoveryCodes && (
          <div class="notice" role="status">
            <p>{text.recovery}</p>
            <ul>
              {recoveryCodes.map((code) => (
                <li>
                  <code>{code}</code>
                </li>
              ))}
            </ul>
          </div>
        )}
        {whenOn ?? (
          <Change
            state={text.on}
            title={text.title}
            button={text.remove}
            isDangerous
            action={async (body: Fields<"password" | "code">) => {
              await call("DELETE", OWN, { body });
              if (data.required) return logOut("/login");
              setRecoveryCodes(undefined);
              await reload();
            }}
          >
            {data.required && <p>{text.neededForStaff}</p>}
            <CurrentPassword name="password" />
            <Code />
          </Change>
        )}
      </>
    );

  return enrolment ? (
    <Change
      state={text.off}
      title={text.title}
      button={text.confirm}
      isOpen={isOpen}
      action={async (body: Fields<"code">) => {
        const path = "/api/users/me/two-factor/confirmation";
        const response = await call("POST", path, { body });
        setRecoveryCodes(response.recoveryCodes);
        setEnrolment(undefined);
        await refresh();
        onConfirmed?.();
        await reload();
      }}
    >
      <p>{text.scan}</p>
      <img src={enrolment.qrCode} alt={text.qrCode} width="200" height="200" />
      <p>
        <code>{enrolment.secret}</code>
      </p>
      <Code />
      <p class="soft">{text.logsOutOthers}</p>
    </Change>
  ) : (
    <Change
      state={text.off}
      title={text.title}
      button={text.setUp}
      isOpen={isOpen}
      action={async (body: Fields<"password">) => setEnrolment(await call("POST", OWN, { body }))}
    >
      <p>{text.detail}</p>
      <CurrentPassword name="password" />
    </Change>
  );
}

export const Code = () => (
  <Field
    name="code"
    label={accountTexts.twoFactor.code}
    hint={accountTexts.twoFactor.codeHint}
    autocomplete="one-time-code"
    required
  />
);
