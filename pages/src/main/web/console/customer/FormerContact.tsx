import type { Api } from "../../common/api";
import { useLoaded } from "../../common/useLoaded";
import { text } from "../text";

/** How to reach a customer who has deleted the account, while the shop may owe them money. */
export function FormerContact({ of: id }: { of: string }) {
  const { data: contact } = useLoaded<Api["Contact"]>(`/api/customers/${id}/contact`);
  if (!contact) return null;
  return (
    <p class="notice">
      {text.customers.formerContact(contact.name, contact.locale)}{" "}
      <a href={`mailto:${encodeURIComponent(contact.email).replace("%40", "@")}`}>
        {contact.email}
      </a>
    </p>
  );
}
