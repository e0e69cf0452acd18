import type { Sale, Wine } from "../../common/api";
import { ReleaseBanner } from "../../common/ReleaseBanner";
import { Tiers, WhoMayEnter } from "../../common/releaseConditions";
import { itemsOf } from "../../common/sales";
import { messages } from "../../messages";
import { text } from "../text";
import { itemOf, planOf, type PlanValues } from "./plan";

type Props = { formValues: PlanValues; wine: Wine | undefined; before: Sale | undefined };

const RemindMe = () => <span class="button">{messages.release.remindMe({ isSet: false })}</span>;

/** Shows a plan with the components that the storefront shows it with. */
export function PlanPreview({ formValues, wine, before }: Props) {
  const { startsAt, endsAt, entriesUntil, listClosesAt, drawAt } = formValues;
  const lacksTime =
    !startsAt ||
    !endsAt ||
    (formValues.kind === "BALLOT" && !(entriesUntil && listClosesAt && drawAt));
  if (!wine || !formValues.items[0]!.quantity || lacksTime) {
    return <p class="release-preview empty soft">{text.plan.noPreview}</p>;
  }
  const plan = planOf(formValues, before, false);
  const status = before?.status ?? "SCHEDULED";
  const items = formValues.items
    .filter((it) => it.productId && it.quantity)
    .map(itemOf)
    .map((item) => {
      const stored = before && itemsOf(before).find((it) => it.productId === item.productId);
      const sold = stored ? stored.quantity - stored.remaining : 0;
      return { ...item, status, remaining: Math.max(0, item.quantity - sold), waiting: 0 };
    });
  const sale = {
    ...plan,
    ...items[0]!,
    id: "",
    now: plan.startsAt,
    kind: formValues.kind,
    items,
    ballot: plan.ballot && { stage: "PLANNED", entries: 0, ...before?.ballot, ...plan.ballot },
  } as Sale;
  return (
    <div class="release-preview stack" inert>
      <ReleaseBanner sale={sale} wine={wine} RemindMe={RemindMe} Heading="h3" />
      <WhoMayEnter sale={sale} />
      <Tiers sale={sale} pack={wine.packSize} />
    </div>
  );
}
