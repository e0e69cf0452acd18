import { languages, nativeNames, type Language } from "./language";

type Props = { chosen?: string; among?: Language[] };

/** The options of a `select` for a language. */
export const LanguageOptions = ({ chosen, among = languages }: Props) => (
  <>
    {among.map((it) => (
      <option key={it} value={it} lang={it} selected={it === chosen}>
        {nativeNames[it]}
      </option>
    ))}
  </>
);
