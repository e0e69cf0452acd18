import type { Member } from "../../common/member";
import { useLoaded } from "../../common/useLoaded";
import { text } from "../text";

export function CustomerLink({ id }: { id: string }) {
  const { data, problem } = useLoaded<Member>(`/api/users/${id}`);
  return (
    <a href={`/console/customers/${id}`}>
      {problem ? text.hasLeft : (data?.name ?? text.customer)}
    </a>
  );
}
