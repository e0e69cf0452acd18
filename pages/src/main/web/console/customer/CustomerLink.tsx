import { apiPath } from "../../common/apiPath";
import { useLoaded } from "../../common/useLoaded";
import { text } from "../text";

export function CustomerLink({ id }: { id: string }) {
  const { data, problem } = useLoaded(apiPath("/api/users/{id}", { id }));
  return (
    <a href={`/console/customers/${id}`}>
      {problem ? text.hasLeft : (data?.name ?? text.customer)}
    </a>
  );
}
