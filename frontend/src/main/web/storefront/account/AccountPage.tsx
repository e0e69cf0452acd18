import type { ComponentChildren } from "preact";
import { accountTexts } from "../../messages/later";
import { Page } from "../../common/Page";
import { user } from "../../common/user";

const TABS = {
  orders: "/orders",
  coupons: "/coupons",
  notices: "/notices",
  profile: "/account",
};

/** The frame of all pages about the customer's account. */
export function AccountPage(props: { tab: keyof typeof TABS; children: ComponentChildren }) {
  const text = accountTexts.account;
  const current = user.use();
  return (
    <Page title={text.tabs[props.tab]} class="account stack">
      <h1>{text.title({ name: current?.name ?? "" })}</h1>
      <nav class="tabs" aria-label={text.menu}>
        {Object.entries(TABS).map(([tab, href]) => (
          <a href={href} aria-current={tab === props.tab ? "page" : undefined}>
            {text.tabs[tab as keyof typeof TABS]}
          </a>
        ))}
        {current?.role && current.role !== "CUSTOMER" && <a href="/console">{text.console}</a>}
      </nav>
      {props.children}
    </Page>
  );
}
