import type { Api } from "../common/api";
import { apiPath } from "../common/apiPath";
import { CheckedField } from "../common/CheckedField";
import { Field, type Fields } from "../common/Field";
import { day, number } from "../common/format";
import { localized } from "../common/language";
import { postOnce } from "../common/postOnce";
import { call } from "../common/session";
import { messages } from "../messages";
import { Board } from "./Board";
import { useGroups, type CustomerGroup } from "./customer/groups";
import { DeleteButton } from "./DeleteButton";
import { CreateAction, EditAction } from "./formActions";
import { Rows } from "./Rows";
import { AllLanguages, Choice, type Option } from "./settings/controls";
import { text } from "./text";
import { textOf } from "./textOf";
import { ValidityFields, validityIn } from "./ValidityFields";
import { describeSelection, WineSelectionField, wineSelectionIn } from "./WineSelectionField";

type Rule = Api["DiscountRuleView"];

const words = text.discountRules;

function ruleIn(fields: Fields, saved?: Rule) {
  return {
    name: textOf(fields, "name")!,
    percent: Number(fields["percent"]),
    minimumBottles: Number(fields["minimumBottles"]),
    wines: wineSelectionIn(fields),
    groupId: fields["groupId"] || undefined,
    ...validityIn(fields, saved),
  };
}

export function DiscountRulesPage() {
  const groups = useGroups().data;
  const create = (
    <CreateAction
      title={words.add}
      button={words.create}
      action={(fields) => postOnce("/api/discount-rules", ruleIn(fields))}
    >
      <RuleFields groups={groups} />
    </CreateAction>
  );
  return (
    <Board title={text.areas.discountRules} action={create}>
      <Rows
        title={words.all}
        path={apiPath("/api/discount-rules", { size: 25 })}
        idOf={({ id }) => id}
        columns={[
          { title: text.name, cell: ({ name }) => localized(name) },
          {
            title: text.discount,
            cell: ({ percent }) => messages.percent({ percent }),
            isAmount: true,
          },
          { title: words.minimum, cell: (it) => number(it.minimumBottles), isAmount: true },
          { title: text.wines, cell: ({ wines }) => describeSelection(wines) },
          { title: words.group, cell: ({ groupId }) => groupName(groupId, groups) },
          { title: text.discountCodes.from, cell: ({ validFrom }) => validFrom && day(validFrom) },
          { title: text.until, cell: ({ validUntil }) => validUntil && day(validUntil) },
          {
            title: text.action,
            cell: (rule, update, isOver) =>
              !isOver && <RuleActions rule={rule} groups={groups} update={update} />,
          },
        ]}
        none={words.none}
        isPaged
      />
    </Board>
  );
}

type Groups = CustomerGroup[] | undefined;

const groupName = (groupId: string | undefined, groups: Groups) =>
  groupId
    ? (groups?.find(({ id }) => id === groupId)?.name ?? (groups ? words.deletedGroup : "…"))
    : words.everyone;

type ActionsProps = { rule: Rule; groups: Groups; update: (rule: Rule) => void };

function RuleActions({ rule, groups, update }: ActionsProps) {
  const path = apiPath("/api/discount-rules/{id}", { id: rule.id });
  return (
    <div class="actions">
      <EditAction
        action={async (fields) => update(await call("PUT", path, { body: ruleIn(fields, rule) }))}
      >
        <RuleFields saved={rule} groups={groups} />
      </EditAction>
      <DeleteButton name={localized(rule.name)} path={path} detail={words.deleteDetail} />
    </div>
  );
}

function RuleFields({ saved, groups }: { saved?: Rule; groups: Groups }) {
  // The saved group is always an option, so that saving never opens a discount to everyone.
  const groupIds = new Set(["", saved?.groupId ?? "", ...(groups ?? []).map(({ id }) => id)]);
  return (
    <>
      <AllLanguages name="name" label={text.name} value={saved?.name} maxLength={100} isRequired />
      <p class="soft">{words.nameHint}</p>
      <Field
        name="percent"
        type="number"
        label={`${text.discount} (%)`}
        min={1}
        max={100}
        defaultValue={String(saved?.percent ?? "")}
        required
      />
      <CheckedField
        name="minimumBottles"
        path="minimumBottles"
        advice={words.usePriceChange}
        type="number"
        label={words.minimum}
        hint={words.minimumHint}
        min={1}
        max={999}
        defaultValue={String(saved?.minimumBottles ?? 12)}
        required
      />
      <WineSelectionField saved={saved?.wines} />
      <Choice
        name="groupId"
        label={words.group}
        options={[...groupIds].map((id): Option => [id, groupName(id, groups)])}
        chosen={saved?.groupId ?? ""}
      />
      <ValidityFields from={saved?.validFrom} until={saved?.validUntil} />
    </>
  );
}
