import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { shop } from "./shop";

let isFirstPage = true;

/** A page with its title. After a link was followed, its heading gets the focus, so that screen
 * readers announce the new page. */
export function Page(props: { title: string; class?: string; children: ComponentChildren }) {
  const main = useRef<HTMLElement>(null);

  useEffect(() => {
    const heading = main.current!.querySelector("h1");
    if (!isFirstPage && heading) {
      heading.tabIndex = -1;
      heading.focus({ preventScroll: true });
    }
    isFirstPage = false;
  }, []);
  useEffect(() => {
    document.title = `${props.title} – ${shop.shopName}`;
  }, [props.title]);

  return (
    <main ref={main} id="main" class={`page ${props.class ?? ""}`}>
      {props.children}
    </main>
  );
}
