import type { Api } from "../../common/api";
import { useLoaded } from "../../common/useLoaded";
import { text } from "../text";

/**
 * Shows the contact details of a customer who has deleted their account. The shop keeps these only
 * while it may owe the customer money.
 */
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
