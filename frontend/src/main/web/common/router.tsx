import type { ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { createStore } from "./store";

/** A path such as `/orders/{id}` and its page, which gets the names in braces as properties. */
export type Route = [path: string, Page: ComponentType<any>];

export const url = createStore(new URL(location.href));

/** Whether [load] has started to leave this document. */
let isLeaving = false;

/** Follows links without loading the document again. Without the Navigation API, the browser loads
 * it from the server. */
export function Router({ routes, NotFound }: { routes: Route[]; NotFound: ComponentType }) {
  const { pathname } = url.use();
  useEffect(() => {
    window.navigation?.addEventListener("navigate", (event) => {
      const next = new URL(event.destination.url);
      if (
        event.canIntercept &&
        event.navigationType !== "reload" &&
        !isLeaving &&
        !event.hashChange &&
        !event.downloadRequest &&
        next.origin === location.origin &&
        find(routes, next.pathname)
      ) {
        event.intercept({
          focusReset: "manual",
          // Restores the scroll position once the page has content.
          handler: () => {
            url.set(next);
            return new Promise((resolve) => setTimeout(resolve, 50));
          },
        });
      }
    });
  }, []);

  const found = find(routes, pathname);
  return found ? <found.Page key={pathname} {...found.params} /> : <NotFound />;
}

function find(routes: Route[], pathname: string) {
  for (const [path, Page] of routes) {
    const pattern = path.replace(/\{(\w+)\}/g, "(?<$1>[^/]+)");
    const match = new RegExp(`^${pattern}$`).exec(pathname);
    if (match) return { Page, params: match.groups };
  }
  return undefined;
}

export function go(to: string, history: "push" | "replace" = "push") {
  if (window.navigation) window.navigation.navigate(to, { history });
  else if (history === "push") location.assign(to);
  else location.replace(to);
}

/**
 * Returns the address that a link asks to go to next, or "/" if that address belongs to another
 * site.
 */
export function inShop(then: string | null) {
  const { href } = new URL(then ?? "/", location.origin);
  return href.startsWith(`${location.origin}/`) ? href : "/";
}

/**
 * Loads a new document from the server, so that no data of the previous user survives a login or
 * logout.
 */
export function load(to: string) {
  isLeaving = true;
  location.replace(to);
}

/**
 * Returns the query parameters of the page's URL, and a function that changes them without leaving
 * the page.
 */
export function useQuery(): [URLSearchParams, (changes: Record<string, string>) => void] {
  const { pathname, search } = url.use();
  const change = (changes: Record<string, string>) => {
    const query = new URLSearchParams(search);
    for (const [name, value] of Object.entries(changes)) {
      if (value) query.set(name, value);
      else query.delete(name);
    }
    go(query.size ? `${pathname}?${query}` : pathname, "replace");
  };
  return [new URLSearchParams(search), change];
}
