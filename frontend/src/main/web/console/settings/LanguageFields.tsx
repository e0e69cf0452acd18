import { useState } from "preact/hooks";
import type { Fields } from "../../common/Field";
import { languages, type Language } from "../../common/language";
import { knownLanguages, languageName } from "../languageName";
import { text } from "../text";
import { Check, Choice } from "./controls";

const words = text.settings.languages;

export const languagesOf = (fields: Fields) => ({
  offered: [fields["main"] as Language, ...knownLanguages.filter((it) => fields[it])],
});

/** The main language and the others. Until the merchant has chosen, it shows those in force. */
export function LanguageFields({ chosen }: { chosen: Language[] }) {
  const offered = chosen.length > 0 ? chosen : languages;
  const [main, setMain] = useState<string>(offered[0]!);
  return (
    <>
      <Choice
        name="main"
        label={words.main}
        options={knownLanguages.map((it) => [it, languageName(it)])}
        chosen={main}
        onChange={({ currentTarget }) => setMain(currentTarget.value)}
      />
      {knownLanguages
        .filter((it) => it !== main)
        .map((it) => (
          <Check key={it} name={it} isChecked={offered.includes(it)}>
            {words.also({ name: languageName(it) })}
          </Check>
        ))}
      <p class="soft">{words.detail}</p>
    </>
  );
}
