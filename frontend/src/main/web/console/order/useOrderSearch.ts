import { apiPath } from "../../common/apiPath";
import { useLoaded } from "../../common/useLoaded";
import { useSearch } from "../Rows";

/**
 * Returns the order search in the page's URL as a query for the API. If staff typed a customer's
 * email address, it is replaced by the customer's id, by which orders are found.
 */
export function useOrderSearch<Name extends string = never>(names: Name[] = []) {
  const search = useSearch(["q", ...names]);
  const term = search.q?.trim().toLowerCase() ?? "";
  const path = apiPath("/api/users", { email: term });
  const { data: users } = useLoaded(term.includes("@") ? path : undefined);
  const customer = users?.find(({ email }) => email.toLowerCase() === term);
  return { ...search, q: customer?.id ?? search.q };
}
