import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { fill, messages, type Message } from "../messages";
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

/** Names the rejected fields by their labels in the form, or else as the API does. */
function InvalidFields({ errors }: { errors: NonNullable<Problem["errors"]> }) {
  const element = useRef<HTMLElement>(null);
  const [names, setNames] = useState<string[]>([]);
  useLayoutEffect(() => {
    const form = element.current!.closest("form, dialog, section, main");
    const inputs = [...(form?.querySelectorAll<HTMLInputElement>("input, select, textarea") ?? [])];
    const labelOf = (field: string) => {
      const [input, other] = inputs.filter(({ name }) => `.${field}`.endsWith(`.${name}`));
      // Radio buttons share their name, and so may the fields of two addresses.
      return other ? undefined : input?.labels?.[0]?.textContent;
    };
    setNames([...new Set(errors.map(({ field }) => labelOf(field) || field))]);
  }, [errors]);
  return <b ref={element}>{messages.invalidFields({ fields: names.join(", ") })}</b>;
}
