import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Change, Summary } from "../../common/Change";
import { CurrentPassword } from "../../common/CurrentPassword";
import type { Fields } from "../../common/Field";
import { date, dayAndTime } from "../../common/format";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { accountTexts } from "../../messages/later";
import { browserOf, deviceOf } from "./userAgent";

const text = accountTexts.logins;

const when = (at: string) => dayAndTime(at, date);

const nameOf = ({ userAgent = "" }: Api["Login"]) =>
  [browserOf(userAgent), deviceOf(userAgent)].filter(Boolean).join(", ") || text.unknown;

/** Lists the user's other logins that are still active, and ends one of them. */
export function Logins({ hasPassword }: { hasPassword: boolean }) {
  const { data: logins, reload } = useLoaded("/api/users/me/logins");
  const [hasEndedOne, setEndedOne] = useState(false);
  if (!logins) return null;
  const others = logins.filter(({ active, current }) => active && !current);
  if (others.length === 0)
    return (
      <details open={hasEndedOne}>
        <Summary title={text.title} state={text.count({ others: 0 })} />
        <p role="status">{text.onlyHere}</p>
      </details>
    );
  const end = async ({ id, ...body }: Fields<"id" | "password">) => {
    await call("DELETE", apiPath("/api/users/me/logins/{id}", { id }), { body });
    setEndedOne(true);
    await reload();
  };
  return (
    <Change
      title={text.title}
      state={text.count({ others: others.length })}
      button={text.end}
      successMessage={text.ended}
      isCumulative
      action={end}
    >
      <fieldset class="stack">
        <legend>{text.others}</legend>
        {others.map((login) => (
          <label class="option" key={login.id}>
            <input type="radio" name="id" value={login.id} required />
            <span>
              <strong>{nameOf(login)}</strong>{" "}
              {text.times({ began: when(login.at), used: when(login.refreshedAt ?? login.at) })}
            </span>
          </label>
        ))}
      </fieldset>
      {hasPassword && <CurrentPassword name="password" />}
      <p class="soft">{text.advice}</p>
    </Change>
  );
}
