import { useRef, useState } from "preact/hooks";
import { problemOf, type Problem } from "./session";
import { logInFirst } from "./user";

/** Runs the action of a button, one at a time, and keeps its error. */
export function useAction() {
  const isRunning = useRef(false);
  const [state, setState] = useState<{ isBusy: boolean; problem?: Problem }>({ isBusy: false });

  const run = async (action: () => Promise<unknown>) => {
    if (isRunning.current) return;
    isRunning.current = true;
    setState({ isBusy: true });
    let problem: Problem | undefined;
    try {
      await action();
    } catch (error) {
      problem = problemOf(error);
      if (problem.code === "UNAUTHENTICATED") logInFirst();
    } finally {
      setState({ isBusy: false, ...(problem && { problem }) });
      isRunning.current = false;
    }
  };
  return { ...state, run };
}
