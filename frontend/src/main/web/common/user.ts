import type { Api } from "./api";
import { isLanguageChosen, setLanguage } from "./language";
import { go, inShop, load } from "./router";
import { call, get, isLoggedIn } from "./session";
import { createStore } from "./store";
import { acceptOffer, draftOf, offerDraft, withdrawOffer } from "./storedDraft";

export type User = Api["Profile"];
export type Role = Api["Profile"]["role"];

/** The logged-in user, stored so that pages need no request for it. */
export const user = createStore<User | undefined>(remembered());

function remembered(): User | undefined {
  return isLoggedIn()
    ? (JSON.parse(localStorage.getItem("user") ?? "null") ?? undefined)
    : undefined;
}

addEventListener("storage", ({ key }) => {
  if (key === "user" || key === null) user.set(remembered());
});

export function remember(next: User | undefined) {
  if (next) localStorage.setItem("user", JSON.stringify(next));
  else localStorage.removeItem("user");
  user.set(next);
}

/** Opens the login page, which then returns to `then`. */
export function logInFirst(then = location.pathname + location.search) {
  go(`/login?${new URLSearchParams({ then })}`, "replace");
}

/** The page that a login link opens. It stays in the browser, so that no input gets into an email. */
export const AFTER_LINK = "after-login-link";

/**
 * Prepares for an emailed link, which opens in a new tab.
 *
 * @param loginOf the address that the link logs in, unless it only confirms one
 */
export function awaitLink(then: string | null, loginOf: string | undefined) {
  localStorage.setItem(AFTER_LINK, then ?? "");
  if (loginOf) offerDraft(loginOf, draftOf(user.get()?.id));
}

/** The path of the age check, which then returns to this page. */
export const adultCheck = () =>
  `/adult-check?${new URLSearchParams({ then: location.pathname + location.search })}`;

/** Opens the page that the user wanted before the login. */
export async function enter(then: string | null) {
  const user = await get("/api/users/me");
  remember(user);
  acceptOffer(user.email);
  if (!user.localeIsDefault && !isLanguageChosen()) setLanguage(user.locale);
  load(inShop(then));
}

export async function logOut(then: string) {
  await call("DELETE", "/api/session");
  remember(undefined);
  // The tab may hold a checkout draft with an address.
  sessionStorage.clear();
  withdrawOffer();
  load(then);
}
