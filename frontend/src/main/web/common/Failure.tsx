import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { fill, messages, type Message } from "../messages";
import { fieldLabel } from "./fieldLabel";
import { day, time } from "./format";
import { ResendLink } from "./ResendLink";
import { isLoggedIn, type Problem } from "./session";
import { shop } from "./shop";
import { adultCheck } from "./user";

/** Shows an error message that also tells the user what to do next. */
export function Failure({
  of: problem,
}: {
  of: (Partial<Problem> & { code: string }) | undefined;
}) {
  if (!problem) return null;
  const problemTexts: Record<
    string,
    Message<{ country: string; code: string; limit: number; unpaid: number }>
  > = messages.problems;
  return (
    <p class="notice danger" role="alert">
      {fill(problemTexts[problem.code] ?? messages.problem, {
        country: shop.country,
        code: problem.code,
        limit: problem.limit ?? 0,
        unpaid: problem.unpaid ?? 0,
      })}{" "}
      {problem.code === "INVALID_REQUEST" && !!problem.errors?.length && (
        <InvalidFields errors={problem.errors} />
      )}
      {problem.code === "LOGIN_LOCKED" &&
        problem.retryAfter &&
        (problem.retryAfter < 60
          ? messages.retry.after.seconds({ seconds: problem.retryAfter })
          : messages.retry.after.minutes({ minutes: Math.ceil(problem.retryAfter / 60) }))}
      {["ORDERING_PAUSED", "SHOP_ON_HOLIDAY"].includes(problem.code) &&
        problem.until &&
        messages.retry.from({ time: time(problem.until), day: day(problem.until) })}
      {["EMAIL_NOT_CONFIRMED", "NETWORK_LIMIT_REACHED"].includes(problem.code) && isLoggedIn() && (
        <ResendLink />
      )}
      {problem.code === "ADULT_CHECK_REQUIRED" && (
        <a href={adultCheck()}>{messages.adultCheck.title}</a>
      )}
    </p>
  );
}

type FieldErrors = NonNullable<Problem["errors"]>;

/** Returns the ref for an element that reports these errors, and the label of each one's field. */
export function useFieldLabels<E extends HTMLElement>(errors: FieldErrors) {
  const element = useRef<E>(null);
  const [labels, setLabels] = useState<(string | undefined)[]>([]);
  useLayoutEffect(
    () => setLabels(errors.map(({ field }) => fieldLabel(field, element.current!))),
    [errors],
  );
  return [element, labels] as const;
}

function InvalidFields({ errors }: { errors: FieldErrors }) {
  const [element, labels] = useFieldLabels(errors);
  const fields = [...new Set(labels)].filter(Boolean).join(", ");
  return <b ref={element}>{fields && messages.invalidFields({ fields })}</b>;
}
