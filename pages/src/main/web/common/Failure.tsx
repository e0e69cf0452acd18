import { messages } from "../messages";
import type { Problem } from "./session";
import { adultCheck } from "./member";
import { ResendLink } from "./ResendLink";

/** Shows an error message that also tells the user what to do next. */
export function Failure({ of: problem }: { of: Problem | undefined }) {
  if (!problem) return null;
  const known: Record<string, string> = messages.problems;
  return (
    <p class="notice danger" role="alert">
      {known[problem.code] ?? messages.problem(problem.code)}{" "}
      {problem.code === "LOGIN_LOCKED" &&
        problem.retryAfter &&
        messages.retry.after(problem.retryAfter)}
      {["ORDERING_PAUSED", "SHOP_CLOSED"].includes(problem.code) &&
        problem.until &&
        messages.retry.from(problem.until)}
      {problem.code === "EMAIL_NOT_CONFIRMED" && <ResendLink />}
      {problem.code === "ADULT_CHECK_REQUIRED" && (
        <a href={adultCheck()}>{messages.adultCheck.title}</a>
      )}
    </p>
  );
}
