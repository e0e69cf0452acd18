import type { Member } from "../../common/member";
import { useLoaded } from "../../common/useLoaded";
import { useSearch } from "../Rows";

/**
 * Returns the order search in the page's URL as a query for the API. If staff typed a customer's
 * email address, it is replaced by the customer's id, by which orders are found.
 */
export function useOrderSearch(names: string[], always: Record<string, string>): URLSearchParams {
  const search = useSearch(["q", ...names], always);
  const typed = search.get("q")?.trim().toLowerCase() ?? "";
  const path = `/api/users?${new URLSearchParams({ email: typed })}`;
  const { data: members } = useLoaded<Member[]>(typed.includes("@") ? path : undefined);
  const customer = members?.find(({ email }) => email.toLowerCase() === typed);
  if (customer) search.set("q", customer.id);
  return search;
}
