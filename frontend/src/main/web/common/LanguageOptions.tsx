import { languages, nativeNames, type Language } from "./language";

type Props = { chosen?: string; among?: Language[] };

/** The options of a `select` for a language. The chosen one stays even if the shop has dropped it. */
export const LanguageOptions = ({ chosen, among = languages }: Props) => (
  <>
    {[...new Set(chosen ? [...among, chosen as Language] : among)].map((it) => (
      <option key={it} value={it} lang={it} selected={it === chosen}>
        {nativeNames[it]}
      </option>
    ))}
  </>
);
