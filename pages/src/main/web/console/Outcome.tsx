import { useEffect } from "preact/hooks";
import { announce } from "../common/announce";
import { go, url } from "../common/router";
import { createStore } from "../common/store";

const outcome = createStore<{ path: string; words: string } | undefined>(undefined);

/** Leaves a form for another page, which says what the form did. */
export function goWith(path: string, words: string) {
  outcome.set({ path, words });
  announce(words);
  go(path);
}

export function Outcome() {
  const it = outcome.use();
  const isHere = it?.path === url.use().pathname;
  // Said once: it is forgotten when its page is left, unless that is for the next one.
  useEffect(
    () => () => void (isHere && outcome.get() === it && outcome.set(undefined)),
    [it, isHere],
  );
  return isHere ? <p class="notice success">{it.words}</p> : null;
}
