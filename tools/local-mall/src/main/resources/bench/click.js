// Runs in a page of the shop, for RealPages. It presses the button at clickAt, and returns when the page
// showed the response and when it showed the win. The campaign's name is null on the page of a release.
async (campaign, clickAt) => {
  const find = (selector) => {
    const offers = [...document.querySelectorAll("li.coupon")];
    const scope = campaign ? offers.find((it) => it.textContent.includes(campaign)) : document;
    return scope?.querySelector(selector);
  };
  const whenShown = (selector) =>
    new Promise((resolve) => {
      const check = () => find(selector) && resolve(Date.now());
      new MutationObserver(check).observe(document.body, { subtree: true, childList: true, attributes: true });
      check();
    });

  await new Promise((resolve) => setTimeout(resolve, clickAt - Date.now()));
  const primary = "button.primary:not([aria-disabled=true])";
  const button = campaign ? primary : `button.huge, .offer-bar ${primary}`;
  const rejection = ".offer-bar .notice";
  const position = ".status-panel p.number:not([role=timer])";
  const lost = campaign ? ".badge" : `.status-panel.settled, ${position}, ${rejection}`;
  const won = campaign ? "code" : ".status-panel .countdown";
  await whenShown(`${button}, ${lost}`);
  find(button)?.click();
  const responded = await whenShown(`${lost}, ${won}, .status-panel progress`);
  if (find(rejection)?.textContent.includes("sold out") === false) return {};
  return find(lost) ? { responded } : { responded, won: await whenShown(won) };
}
