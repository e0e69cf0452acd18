import { useRef, useState } from "preact/hooks";

/**
 * Protects the input of a form with uncontrolled fields. Render the fields from `base` and under
 * `key`. Both follow `latest` only while the form has no unsaved input.
 *
 * @param latestKey changes whenever the fields have to be reset to `latest`
 */
export function useDraft<T>(latest: T, latestKey: string) {
  const [draft, setDraft] = useState<{ base: T; key: string }>();
  const hasUnsentInput = useRef(false);
  const current = draft ?? { base: latest, key: latestKey };
  return {
    ...current,
    isDirty: !!draft,
    onInput: () => {
      hasUnsentInput.current = true;
      setDraft(current);
    },
    discard: () => setDraft(undefined),
    /** Input that is made during `send` stays in the form, as a draft based on the response. */
    save: async (send: () => Promise<T>) => {
      hasUnsentInput.current = false;
      setDraft(current);
      const saved = await send();
      setDraft(hasUnsentInput.current ? { base: saved, key: current.key } : undefined);
      return saved;
    },
  };
}
