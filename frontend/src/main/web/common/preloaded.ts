import { observe } from "./clock";

/**
 * The gateway embeds the API responses that a busy page needs in its HTML document. They are
 * ignored if the document comes from the browser's history, where it may be hours old.
 */
const [visit] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
const element = visit?.type === "back_forward" ? null : document.getElementById("preloaded");
const page = location.pathname;

let responses: Record<string, unknown> = JSON.parse(element?.textContent ?? "{}");

// The document carries the second in which the gateway wrote it, which gives a first estimate of
// the server's time. After a cache in front it may be two seconds late, until the first response of
// the API or of the connection corrects it.
if (element) {
  const middle = Number(element.dataset["second"]) * 1000 + 500;
  observe(middle, Date.now() - performance.now() - 500, Date.now() + 500);
}

/**
 * Returns the API response that was embedded in the HTML document. These responses are discarded
 * once the visitor navigates to another page.
 */
export function preloaded<T>(path = "") {
  if (location.pathname !== page) responses = {};
  return responses[path] as T | undefined;
}
