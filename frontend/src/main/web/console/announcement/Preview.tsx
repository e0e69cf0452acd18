import { useState } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { Failure } from "../../common/Failure";
import { Field, type Fields } from "../../common/Field";
import { language, languages } from "../../common/language";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";
import { Action } from "../Action";
import { languageName } from "../languageName";
import { staff } from "../staff";
import { text } from "../text";

/** Shows the email of an announcement in each language, and sends it as a test. */
export function Preview({ id }: { id: string }) {
  const [chosen, choose] = useState(language);
  const previewLanguage = chosen.toUpperCase() as Api["NewAnnouncementTest"]["language"];
  const { data, problem } = useLoaded(
    apiPath("/api/announcements/{id}/preview", { id, language: previewLanguage }),
  );
  const words = text.announcement;
  return (
    <div class="stack">
      <div class="row">
        {languages.map((it) => (
          <label class="check">
            <input type="radio" name="shown" checked={chosen === it} onChange={() => choose(it)} />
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
            key={previewLanguage}
            class="email-preview"
            title={words.email}
            src={apiPath("/api/announcements/{id}/email", { id, language: previewLanguage })}
          />
          <Action
            title={words.test}
            button={words.sendTest}
            successMessage={words.testSent}
            action={({ address }: Fields<"address">) =>
              call("POST", apiPath("/api/announcements/{id}/tests", { id }), {
                body: { address, language: previewLanguage },
              })
            }
          >
            <Field
              name="address"
              type="email"
              label={text.address}
              defaultValue={staff.get()?.email}
              required
            />
          </Action>
        </>
      )}
    </div>
  );
}
