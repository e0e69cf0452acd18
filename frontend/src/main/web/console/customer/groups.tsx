import { useId } from "preact/hooks";
import type { Api } from "../../common/api";
import { apiPath } from "../../common/apiPath";
import { number } from "../../common/format";
import { call } from "../../common/session";
import { useLoaded } from "../../common/useLoaded";

export type CustomerGroup = Api["CustomerGroup"];

export const GROUPS = "/api/customer-groups";

export const useGroups = () => useLoaded(GROUPS);

export const changeMembers = (groupId: string, change: Api["GroupChange"]) =>
  call("POST", apiPath("/api/customer-groups/{id}/members", { id: groupId }), { body: change });

type Props = {
  label: string;
  groups: CustomerGroup[];
};

/** The field `groupId` of a form. */
export function GroupField({ label, groups }: Props) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select class="input" id={id} name="groupId">
        {groups.map(({ id, name, members }) => (
          <option key={id} value={id}>
            {name} ({number(members)})
          </option>
        ))}
      </select>
    </div>
  );
}
