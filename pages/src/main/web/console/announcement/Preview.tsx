import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { Change } from "../../common/Change";
import { Failure } from "../../common/Failure";
import { Field } from "../../common/Field";
import { language } from "../../common/language";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { languageName } from "../languageName";
import { staff } from "../staff";
import { text } from "../text";

/** Shows the mail of the announcement at `path` in either language, and sends it as a test. */
export function Preview({ path }: { path: string }) {
  const [shown, show] = useState(language.toUpperCase());
  const { data, problem } = useLoaded<Api["MailPreview"]>(`${path}/preview?language=${shown}`);
  const words = text.announcement;
  return (
    <div class="stack">
      <div class="row">
        {(["KO", "EN"] as const).map((it) => (
          <label class="check">
            <input type="radio" name="shown" checked={shown === it} onChange={() => show(it)} />
            <span>{languageName(it)}</span>
          </label>
        ))}
      </div>
      <Failure of={problem} />
      {data && (
        <>
          <p>
            <strong>{data.subject}</strong>
          </p>
          <iframe
            key={shown}
            class="mail-preview"
            title={words.mail}
            src={`${path}/mail?language=${shown}`}
          />
          <Change
            title={words.test}
            button={words.sendTest}
            done={words.testSent}
            action={({ address }) =>
              call("POST", `${path}/tests`, { body: { address, language: shown } })
            }
          >
            <Field
              name="address"
              type="email"
              label={text.address}
              defaultValue={staff.get()?.email}
              required
            />
          </Change>
        </>
      )}
    </div>
  );
}
