import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { accountTexts } from "../../messages/account";
import { Change } from "../../common/Change";
import { Field } from "../../common/Field";
import { call, refresh } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { CurrentPassword } from "./CurrentPassword";

const OWN = "/api/users/me/second-factor";

type Enrolment = Api["Enrolment"];

/** Staff protect their accounts with the codes of an app on their phone. */
export function SecondFactor() {
  const { data, reload } = useLoaded<Api["State"]>(OWN);
  const [enrolment, setEnrolment] = useState<Enrolment>();
  const [recoveryCodes, setRecoveryCodes] = useState<string[]>();
  const text = accountTexts.secondFactor;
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
        <Change
          title={text.title}
          button={text.remove}
          isDangerous
          action={async (body) => {
            await call("DELETE", OWN, { body });
            setRecoveryCodes(undefined);
            await reload();
          }}
        >
          <CurrentPassword name="password" />
          <Code />
        </Change>
      </>
    );

  return enrolment ? (
    <Change
      title={text.title}
      button={text.confirm}
      action={async (body) => {
        const path = `${OWN}/confirmation`;
        const answer = await call<{ recoveryCodes: string[] }>("POST", path, { body });
        setRecoveryCodes(answer.recoveryCodes);
        setEnrolment(undefined);
        await refresh();
        await reload();
      }}
    >
      <p>{text.scan}</p>
      <img src={enrolment.qrCode} alt={text.qrCode} width="200" height="200" />
      <p>
        <code>{enrolment.secret}</code>
      </p>
      <Code />
    </Change>
  ) : (
    <Change
      title={text.title}
      button={text.setUp}
      action={async (body) => setEnrolment(await call<Enrolment>("POST", OWN, { body }))}
    >
      <p>{text.detail}</p>
      <CurrentPassword name="password" />
    </Change>
  );
}

export const Code = () => (
  <Field
    name="code"
    label={accountTexts.secondFactor.code}
    hint={accountTexts.secondFactor.codeHint}
    autocomplete="one-time-code"
    required
  />
);
