import { languageName } from "../languageName";
import { apiPath } from "../../common/apiPath";
import { useLoaded } from "../../common/useLoaded";
import { text } from "../text";

/**
 * Shows the contact details of a customer who has deleted their account. The shop keeps these only
 * while it may owe the customer money.
 */
export function FormerContact({ of: id }: { of: string }) {
  const { data: contact } = useLoaded(apiPath("/api/customers/{id}/contact", { id }));
  if (!contact) return null;
  return (
    <p class="notice">
      {text.customers.formerContact({ name: contact.name, language: languageName(contact.locale) })}{" "}
      <a href={`mailto:${encodeURIComponent(contact.email).replace("%40", "@")}`}>
        {contact.email}
      </a>
    </p>
  );
}
