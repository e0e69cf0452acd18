import { useEffect, useRef } from "preact/hooks";
import { announce } from "../common/announce";
import { go, url } from "../common/router";
import { createStore } from "../common/store";

const outcome = createStore<{ path: string; words: string; takesFocus?: true } | undefined>(
  undefined,
);

/** Navigates from a form to another page, and shows a message there about what the form did. */
export function goWithMessage(path: string, words: string) {
  outcome.set({ path, words });
  announce(words);
  go(path);
}

/**
 * Shows what an action did on the current page. The message takes the focus, because the action's
 * button may be gone or far from it.
 */
export const showOutcome = (words: string) =>
  outcome.set({ path: url.get().pathname, words, takesFocus: true });

export const clearOutcome = () => outcome.set(undefined);

export function Outcome() {
  const it = outcome.use();
  const isHere = it?.path === url.use().pathname;
  // The message is shown once. It is cleared when its page is left, unless a newer message has
  // replaced it.
  useEffect(
    () => () => void (isHere && outcome.get() === it && outcome.set(undefined)),
    [it, isHere],
  );
  const notice = useRef<HTMLParagraphElement>(null);
  useEffect(() => void (it?.takesFocus && notice.current?.focus()), [it]);
  return isHere ? (
    <p ref={notice} class="notice success" role="status" tabIndex={-1}>
      {it.words}
    </p>
  ) : null;
}
