import type { ComponentChildren } from "preact";
import { messages } from "../messages";
import { Announcements } from "./announce";
import { language, speak } from "./language";
import { url } from "./router";
import { shop } from "./shop";

/** @property pages the paths on which it is the current entry */
export type MenuEntry = { label: string; href: string; pages?: RegExp };

type Props = {
  home: string;
  menuLabel: string;
  menu: MenuEntry[];
  /** At the end of the header: the logged-in member. */
  end: ComponentChildren;
  children: ComponentChildren;
};

/** The header and footer of all pages. */
export function Frame({ home, menuLabel, menu, end, children }: Props) {
  const { pathname } = url.use();
  const other = language === "ko" ? "en" : "ko";
  return (
    <>
      <a class="skip" href="#main">
        {messages.layout.skip}
      </a>
      <header class="header">
        <div class="page">
          <a class="logo" href={home}>
            <svg viewBox="0 0 24 16" aria-hidden="true">
              <path
                fill="none"
                stroke="currentColor"
                stroke-width="2"
                d="M4 1v14M9 1v14M14 1v14M19 1v14M0 12 23 4"
              />
            </svg>
            WineMall
          </a>
          <nav class="nav" aria-label={menuLabel}>
            {menu.map(({ label, href, pages }) => (
              <a key={href} href={href} aria-current={pages?.test(pathname) ? "page" : undefined}>
                {label}
              </a>
            ))}
          </nav>
          <div class="row push">
            <button
              class="link"
              type="button"
              lang={other}
              onClick={() => {
                speak(other);
                location.reload();
              }}
            >
              {other === "en" ? "English" : "한국어"}
            </button>
            {end}
          </div>
        </div>
      </header>
      {shop.trial && (
        <p class="notice warning" role="status">
          {messages.layout.trial}
        </p>
      )}
      {children}
      <Announcements />
    </>
  );
}
