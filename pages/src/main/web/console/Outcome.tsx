import { useEffect } from "preact/hooks";
import { announce } from "../common/announce";
import { go, url } from "../common/router";
import { createStore } from "../common/store";

const outcome = createStore<{ path: string; words: string } | undefined>(undefined);

/** Navigates from a form to another page, and shows a message there about what the form did. */
export function goWith(path: string, words: string) {
  outcome.set({ path, words });
  announce(words);
  go(path);
}

export function Outcome() {
  const it = outcome.use();
  const isHere = it?.path === url.use().pathname;
  // The message is shown once. It is cleared when its page is left, unless a newer message has
  // replaced it.
  useEffect(
    () => () => void (isHere && outcome.get() === it && outcome.set(undefined)),
    [it, isHere],
  );
  return isHere ? <p class="notice success">{it.words}</p> : null;
}
