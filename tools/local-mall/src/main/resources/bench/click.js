// Runs in a page of the shop, for RealPages. It presses the button at clickAt, and returns when the page
// showed the answer and when it showed the win. The campaign's name is null on the page of a release.
async (campaign, clickAt) => {
  const find = (selector) => {
    const offers = [...document.querySelectorAll("li.coupon")];
    const part = campaign ? offers.find((it) => it.textContent.includes(campaign)) : document;
    return part?.querySelector(selector);
  };
  const shown = (selector) =>
    new Promise((resolve) => {
      const look = () => find(selector) && resolve(Date.now());
      new MutationObserver(look).observe(document.body, { subtree: true, childList: true, attributes: true });
      look();
    });

  await new Promise((resolve) => setTimeout(resolve, clickAt - Date.now()));
  const primary = "button.primary:not([aria-disabled=true])";
  const button = campaign ? primary : `button.huge, .offer-bar ${primary}`;
  const refusal = ".offer-bar .notice";
  const lost = campaign ? ".badge" : `.status-panel.settled, .status-panel p.number, ${refusal}`;
  const won = campaign ? "code" : ".status-panel .countdown";
  await shown(`${button}, ${lost}`);
  find(button)?.click();
  const answered = await shown(`${lost}, ${won}, .status-panel progress`);
  if (find(refusal)?.textContent.includes("sold out") === false) return {};
  return find(lost) ? { answered } : { answered, won: await shown(won) };
}
