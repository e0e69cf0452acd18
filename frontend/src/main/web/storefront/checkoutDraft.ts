import { useState } from "preact/hooks";
import type { BillingAddress, Fulfilment, PaymentMethod } from "../common/api";
import { DRAFT, draftOf, updateOffer, withdrawOffer } from "../common/storedDraft";
import { user } from "../common/user";

/** What the customer has entered in a checkout. It never contains a password. */
type Draft = Partial<{
  buyer: { name: string; email: string; marketing?: string };
  fulfilment: Fulfilment;
  billingAddress: BillingAddress;
  method: PaymentMethod;
  box: string;
  /** Absent unless the customer has chosen to add one. */
  giftMessage: string | undefined;
  /** Empty if the customer has removed the code. */
  promoCode: string;
  typedCode: string;
  isAdult: boolean;
}>;

const read = (): Draft => draftOf(user.get()?.id);

function save<Part extends keyof Draft>(part: Part, value: Draft[Part]) {
  const draft = { ...read(), [part]: value };
  sessionStorage.setItem(DRAFT, JSON.stringify({ ...draft, owner: user.get()?.id }));
  updateOffer(draft);
}

export function discardDraft() {
  sessionStorage.removeItem(DRAFT);
  withdrawOffer();
}

/** State that survives a reload or a visit to another page in this tab. */
export function useDraft<Part extends keyof Draft>(part: Part) {
  const [value, setValue] = useState(() => read()[part]);
  const change = (next: Draft[Part]) => {
    save(part, next);
    setValue(next);
  };
  return [value, change] as const;
}

/** Returns the initial value of an uncontrolled form, and the form's handlers that save its edits. */
export function useFormDraft<Part extends keyof Draft>(
  part: Part,
  valueIn: (form: HTMLFormElement) => Draft[Part],
) {
  const [initial] = useDraft(part);
  // A choice may add or fill in other fields, so the form is read after it has rendered.
  const onEdit = ({ currentTarget: form }: { currentTarget: HTMLFormElement }) =>
    void setTimeout(() => form.isConnected && save(part, valueIn(form)));
  return [initial, { onInput: onEdit, onClick: onEdit }] as const;
}
