import type { ComponentChildren } from "preact";
import { Failure } from "../common/Failure";
import type { Loaded } from "../common/useLoaded";
import { text } from "./text";

type Props = { all: Loaded<unknown>[]; children: ComponentChildren };

/** Shows an empty state only once all its sources have responded, and until then what is amiss. */
export function OnceLoaded({ all, children }: Props) {
  const problem = all.find((it) => it.problem)?.problem;
  if (problem) return <Failure of={problem} />;
  if (all.some((it) => it.isUnavailable)) return <p role="status">{text.serviceUnavailable}</p>;
  if (all.some((it) => it.isLoading || it.isStale)) return <p class="soft">{text.checking}</p>;
  return <>{children}</>;
}
