import { apiPath } from "../../common/apiPath";
import { releaseTexts } from "../../messages/later";
import { Failure } from "../../common/Failure";
import { longDay, time } from "../../common/format";
import { Label } from "../../common/pictures";
import { useAction } from "../../common/useAction";
import { useLoaded } from "../../common/useLoaded";
import { hasWineList } from "../../common/sales";
import { titleOf } from "../../common/wineTexts";
import { openingOf } from "../../common/openingOf";
import { cancelReminder } from "../release/Reminder";

/** The releases that the customer will be reminded of. */
export function ReleaseReminders() {
  const { data, reload } = useLoaded("/api/release-reminders");
  if (!data?.length) return null;
  return (
    <>
      <p>{releaseTexts.reminder.list}</p>
      <ul class="lines">
        {data.map(({ saleId }) => (
          <Row key={saleId} id={saleId} reload={reload} />
        ))}
      </ul>
    </>
  );
}

function Row({ id, reload }: { id: string; reload: () => Promise<void> }) {
  const sale = useLoaded(apiPath("/api/sales/{id}", { id })).data;
  const wine = useLoaded(sale && apiPath("/api/products/{id}", { id: sale.productId })).data;
  const { isBusy, problem, run } = useAction();
  if (!sale) return null;
  const opensAt = openingOf(sale);
  return (
    <li class="line">
      {wine ? <Label of={wine} /> : <span class="label-to-come" />}
      <div>
        <a class="name" href={`/sales/${id}`}>
          {wine && !hasWineList(sale) ? titleOf(wine) : sale.name}
        </a>
        <p class="soft">
          {longDay(opensAt)} {time(opensAt)}
        </p>
        <Failure of={problem} />
      </div>
      <span />
      <div class="row">
        <button
          class="button"
          type="button"
          aria-disabled={isBusy}
          onClick={() => void run(() => cancelReminder(id).then(reload))}
        >
          {releaseTexts.reminder.cancel}
        </button>
      </div>
    </li>
  );
}
