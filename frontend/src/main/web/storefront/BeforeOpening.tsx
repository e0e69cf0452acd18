import type { ComponentChildren } from "preact";
import { user } from "../common/user";
import { Page } from "../common/Page";
import { url } from "../common/router";
import { openingTexts as text } from "../messages/later";
import { Welcome } from "./shelf/Welcome";

/**
 * Matches the pages that sell wine, which visitors cannot see before the opening. The other pages
 * stay available, so that staff can sign in and visitors can read the terms.
 */
const SELLING = /^\/($|products|sales|allocations|basket|coupons)/;

/** Shows staff the shop as it will be, and tells visitors that it opens soon. */
export function BeforeOpening({ children }: { children: ComponentChildren }) {
  const role = user.use()?.role ?? "CUSTOMER";
  const { pathname } = url.use();
  if (role !== "CUSTOMER") {
    return (
      <>
        <p class="notice warning" role="status">
          {text.staffOnly} {role === "ADMIN" && <a href="/console/opening">{text.checklist}</a>}
        </p>
        {children}
      </>
    );
  }
  return SELLING.test(pathname) ? (
    <Page title={text.soon} class="message">
      <h1>{text.soon}</h1>
      <p>{text.comeBack}</p>
      <Welcome />
    </Page>
  ) : (
    <>{children}</>
  );
}
