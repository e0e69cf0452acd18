import type { ComponentChildren } from "preact";
import { messages } from "../messages";
import { Announcements } from "./announce";
import { Brand } from "./Brand";
import { language, languages, nativeNames, setLanguage, type Language } from "./language";
import { LanguageOptions } from "./LanguageOptions";
import { shop } from "./shop";

/** The languages in which these pages can be read, and the one in which they are shown. */
type Languages = { among?: Language[]; shown?: Language };

type Props = Languages & {
  home: string;
  menu: ComponentChildren;
  /** Shown at the end of the header, for example the name of the logged-in user. */
  end: ComponentChildren;
  children: ComponentChildren;
};

/** The header and footer of all pages. */
export function Frame({ home, menu, end, children, ...choice }: Props) {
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
            <LanguageSwitch {...choice} />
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
  setLanguage(next);
  location.reload();
}

/** A button for the other language, or a list if there are several. */
function LanguageSwitch({ among = languages, shown = language }: Languages) {
  const [other, third] = among.filter((it) => it !== shown);
  if (!other) return null;
  return third ? (
    <select
      aria-label={messages.layout.language}
      onChange={({ currentTarget }) => switchTo(currentTarget.value)}
    >
      <LanguageOptions chosen={shown} among={among} />
    </select>
  ) : (
    <button class="link" type="button" lang={other} onClick={() => switchTo(other)}>
      {nativeNames[other]}
    </button>
  );
}
