import type { Api } from "../../common/api";
import type { Fields } from "../../common/Field";
import { type ByLanguage } from "../../common/language";
import { languageName } from "../languageName";
import { PictureField } from "../PictureField";
import { text } from "../text";
import { languagesIn, textOf } from "../textOf";
import { AllLanguages } from "./controls";
import type { View } from "./values";

const words = text.settings.notices;

/**
 * Reads the fields of `NoticeFields`. A notice that is empty in every language is left out, and the
 * notices of other countries are kept.
 */
export function noticesOf({ requiredNotices, settings }: View, fields: Fields) {
  const required = requiredNotices.map(({ kind }) => kind);
  const entered = required.flatMap((kind) => {
    const content = textOf(fields, kind);
    return content ? [{ kind, content }] : [];
  });
  const others = settings.notices.supplied.filter(({ kind }) => !required.includes(kind));
  return { supplied: [...entered, ...others] };
}

type Props = { required: Api["RequiredNotice"][]; saved: Api["LegalNotice"][] };

/** Asks for the official text or artwork of each notice that the shop's country prescribes. */
export const NoticeFields = ({ required, saved }: Props) => (
  <>
    <p class="soft">{words.hint}</p>
    {required.map(({ kind, display }) => {
      const content: ByLanguage | undefined = saved.find((it) => it.kind === kind)?.content;
      return (
        <fieldset key={kind} class="stack store">
          <legend>{words.names[kind]}</legend>
          <p>{words.sources[kind]}</p>
          {display === "TEXT" ? (
            <AllLanguages name={kind} label={words.text} value={content} rows={3} />
          ) : (
            <div class="side-by-side">
              {languagesIn(content).map((it) => (
                <PictureField
                  name={`${kind}.${it}`}
                  label={`${words.artwork} (${languageName(it)})`}
                  hint={words.artworkHint}
                  remove={words.remove({ language: languageName(it) })}
                  saved={content?.[it]}
                  sideMax={2000}
                />
              ))}
            </div>
          )}
        </fieldset>
      );
    })}
  </>
);
