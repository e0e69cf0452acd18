import { languages, ownNames } from "./language";

/** The options of a `select` for a language. */
export const LanguageOptions = ({ chosen }: { chosen?: string }) => (
  <>
    {languages.map((it) => (
      <option key={it} value={it} lang={it} selected={it === chosen}>
        {ownNames[it]}
      </option>
    ))}
  </>
);
