import type { ComponentChildren } from "preact";
import { messages } from "../messages";
import { Announcements } from "./announce";
import { Brand } from "./Brand";
import { language, speak } from "./language";
import { shop } from "./shop";

type Props = {
  home: string;
  menu: ComponentChildren;
  /** Shown at the end of the header, for example the name of the logged-in member. */
  end: ComponentChildren;
  children: ComponentChildren;
};

/** The header and footer of all pages. */
export function Frame({ home, menu, end, children }: Props) {
  const other = language === "ko" ? "en" : "ko";
  return (
    <>
      <a class="skip" href="#main">
        {messages.layout.skip}
      </a>
      <header class="header">
        <div class="page">
          <a class="logo" href={home}>
            <Brand />
          </a>
          {menu}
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
