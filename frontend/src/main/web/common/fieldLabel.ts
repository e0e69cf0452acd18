/**
 * Returns the label of a field that the API has rejected. A path is never shown instead, because it
 * means nothing to users.
 *
 * @param path such as `fulfilment.address.postalCode` or `grapes[2]`
 * @param message the element that reports the rejection. A checkout's is outside its forms.
 */
export function fieldLabel(path: string, message: Element) {
  const scope = message.closest("form, dialog, main");
  const named = [
    ...(scope?.querySelectorAll<HTMLInputElement>("input, select, textarea") ?? []),
  ].filter(({ name }) => `.${path.replace(/\[\d*]$/, "")}`.endsWith(`.${name}`));
  // The fields of two addresses share their names.
  const marked = named.filter((it) => it.getAttribute("aria-invalid") === "true");
  const [label, other] = new Set((marked.length > 0 ? marked : named).map(labelOf).filter(Boolean));
  return other ? undefined : label;
}

const labelOf = (input: HTMLInputElement) =>
  (input.type === "radio"
    ? input.closest("fieldset")?.querySelector("legend")
    : input.labels?.[0]
  )?.textContent.trim();
