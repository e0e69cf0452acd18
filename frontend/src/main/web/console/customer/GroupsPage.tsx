import { useState } from "preact/hooks";
import { apiPath } from "../../common/apiPath";
import { ConfirmButton } from "../../common/ConfirmButton";
import { Field, type Fields } from "../../common/Field";
import { number } from "../../common/format";
import { call } from "../../common/session";
import { Action } from "../Action";
import { Board, Table } from "../Board";
import { Section } from "../Section";
import { text } from "../text";
import { GROUPS, useGroups } from "./groups";

const words = text.customerGroups;

const Name = ({ value = "" }) => (
  <Field name="name" label={text.name} defaultValue={value} maxLength={60} required />
);

/** Creates, renames and deletes the merchant's groups of customers. */
export function GroupsPage() {
  const { data: groups, isUnavailable, reload } = useGroups();
  const [outcome, setOutcome] = useState("");
  const invite = async (id: string, name: string, includeOptedOut: boolean) => {
    const counts = await call(
      "POST",
      apiPath("/api/customer-groups/{id}/claim-links", { id, includeOptedOut }),
    );
    setOutcome(words.invited({ name, ...counts }));
  };
  return (
    <Board
      title={text.areas.customerGroups}
      action={
        <Action
          isMain
          title={words.create}
          button={words.createNow}
          isCumulative
          action={(body: Fields<"name">) => call("POST", GROUPS, { body }).then(reload)}
        >
          <Name />
        </Action>
      }
    >
      <p class="soft">{words.detail}</p>
      <Section title={words.all}>
        {!!groups?.length && (
          <Table label={words.all}>
            <thead>
              <tr>
                <th scope="col">{text.name}</th>
                {[words.members, words.consenting, text.action].map((title) => (
                  <th scope="col" class="amount">
                    {title}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {groups.map(({ id, name, members, consenting }) => (
                <tr key={id + name}>
                  <td>
                    <a href={`/console/customers?group=${id}`}>{name}</a>
                  </td>
                  <td class="amount">{number(members)}</td>
                  <td class="amount">{number(consenting)}</td>
                  <td class="amount">
                    <ConfirmButton
                      label={words.invite}
                      title={words.inviteTitle({ name })}
                      cancelLabel={words.notNow}
                      action={(fields) => invite(id, name, "includeOptedOut" in fields)}
                    >
                      <p>{words.inviteDetail}</p>
                      <label class="check">
                        <input type="checkbox" name="includeOptedOut" />
                        <span>{words.includeOptedOut}</span>
                      </label>
                    </ConfirmButton>
                    <ConfirmButton
                      label={words.rename}
                      title={words.renameTitle({ name })}
                      cancelLabel={text.keep}
                      action={(body: Fields<"name">) =>
                        call("PUT", apiPath("/api/customer-groups/{id}", { id }), { body }).then(
                          reload,
                        )
                      }
                    >
                      <Name value={name} />
                    </ConfirmButton>
                    <ConfirmButton
                      label={text.undo.delete}
                      title={text.undo.title({ name })}
                      cancelLabel={text.keep}
                      action={() =>
                        call("DELETE", apiPath("/api/customer-groups/{id}", { id })).then(reload)
                      }
                    >
                      <p>{words.deleteDetail}</p>
                    </ConfirmButton>
                  </td>
                </tr>
              ))}
            </tbody>
          </Table>
        )}
        <p role="status" class={outcome && "notice success"}>
          {outcome}
        </p>
        {isUnavailable && <p role="status">{text.serviceUnavailable}</p>}
        {groups?.length === 0 && <p class="soft">{words.none}</p>}
      </Section>
    </Board>
  );
}
