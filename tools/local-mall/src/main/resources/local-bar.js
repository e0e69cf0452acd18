// The navigation bar of the local mall. LocalBar.java fills in the ports.
const PAGES = [
  ['Storefront', 'GATEWAY_PORT', '/'],
  ['Console', 'GATEWAY_PORT', '/console'],
  ['Mailbox', 'MAILBOX_PORT', '/'],
  ['Fault injection', 'FAULT_PANEL_PORT', '/'],
];

// Each page's Content Security Policy allows a constructed style sheet.
const styles = new CSSStyleSheet();
styles.replaceSync(`
  nav {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    background: #22272b;
    font: 0.8125rem / var(--local-bar-height) system-ui, sans-serif;
  }
  a { padding-inline: min(1rem, 1.5vw); color: #fff; text-decoration: none; }
  a:hover { text-decoration: underline; }
  a:focus-visible { outline: 2px solid; outline-offset: -3px; }
  a[aria-current] { background: #4a545c; }
  @media print { nav { display: none; } }
`);

const links = PAGES.map(([textContent, port, path]) =>
  Object.assign(document.createElement('a'), {
    textContent,
    href: `http://${location.hostname}:${port}${path}`,
  }));
links.findLast((link) => location.href.startsWith(link.href))?.setAttribute('aria-current', 'true');

const nav = Object.assign(document.createElement('nav'), { ariaLabel: 'Local mall', lang: 'en' });
nav.append(...links);

// The shadow DOM isolates the bar from the page's styles and router. Preact owns the body.
const bar = document.createElement('div');
const root = bar.attachShadow({ mode: 'open' });
root.adoptedStyleSheets = [styles];
root.append(nav);
document.documentElement.style.setProperty('--local-bar-height', '2rem');
document.body.before(bar);
