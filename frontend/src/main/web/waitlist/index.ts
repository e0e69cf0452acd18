/**
 * The script of the gateway's `WaitlistPage`. It joins the waitlist of a sold-out release without
 * the storefront (ADR 107).
 */
import type { Entry } from "../common/api";
import { apiPath } from "../common/apiPath";
import { call, problemOf, refreshIfExpired } from "../common/session";

const choice = document.querySelector("fieldset")!;
const id = choice.dataset["release"]!;

async function join(quantity: number) {
  choice.disabled = true;
  const body = { quantity, ...(quantity > 1 && { acceptsFewer: true }) };
  const entry = await call("POST", apiPath("/api/sales/{id}/entries", { id }), { body }).catch(
    problemOf,
  );
  if ("outcome" in entry) show(entry as Entry);
  // The visitor's pass gets the storefront, which shows the entry or why there is none.
  else location.reload();
}

function show(entry: Entry) {
  if (entry.outcome === "ADMITTED") return location.assign(`/orders/${entry.orderId}`);
  if (entry.outcome !== "WAITLISTED") return location.reload();
  const joined = document.querySelector("template")!.content;
  const heading = joined.querySelector("h1")!;
  heading.querySelector("b")!.textContent = entry.position.toLocaleString(
    document.documentElement.lang,
  );
  document.querySelector("main")!.replaceChildren(joined);
  document.title = heading.textContent;
  heading.focus();
}

for (const button of choice.querySelectorAll("button")) {
  button.addEventListener("click", () => void join(Number(button.value)));
}
// This also tells the waiting room that the page has loaded.
void refreshIfExpired();
