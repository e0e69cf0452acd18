import { observe } from "./clock";

/** The gateway writes the answers that a crowded page needs into its document. A document that comes
 * from the browser's history may be hours old. */
const [visit] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
const element = visit?.type === "back_forward" ? null : document.getElementById("answers");
const page = location.pathname;

let answers: Record<string, unknown> = JSON.parse(element?.textContent ?? "{}");

// The gateway names the second in which it wrote the document.
if (element) {
  const middle = Number(element.dataset["second"]) * 1000 + 500;
  observe(middle, Date.now() - performance.now() - 500, Date.now() + 500);
}

/** The answer that came with the document, as long as the visitor has not left its page. */
export function preloaded<T>(path = "") {
  if (location.pathname !== page) answers = {};
  return answers[path] as T | undefined;
}
