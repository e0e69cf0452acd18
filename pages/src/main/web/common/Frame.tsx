import type { ComponentChildren } from "preact";
import { messages } from "../messages";
import { Announcements } from "./announce";
import { Brand } from "./Brand";
import { language, languages, ownNames, speak } from "./language";
import { LanguageOptions } from "./LanguageOptions";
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
            <LanguageSwitch />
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

function switchTo(next: string) {
  speak(next);
  location.reload();
}

/** A button for the other language, or a list if there are several. */
function LanguageSwitch() {
  const [other, third] = languages.filter((it) => it !== language);
  if (!other) return null;
  return third ? (
    <select
      aria-label={messages.layout.language}
      onChange={({ currentTarget }) => switchTo(currentTarget.value)}
    >
      <LanguageOptions chosen={language} />
    </select>
  ) : (
    <button class="link" type="button" lang={other} onClick={() => switchTo(other)}>
      {ownNames[other]}
    </button>
  );
}
