import { useId } from "preact/hooks";
import { messages } from "../../messages";
import { offerTexts, releaseTexts } from "../../messages/later";
import { can } from "../../common/actions";
import type { OwnAllocation } from "../../common/api";
import { Failure } from "../../common/Failure";
import { dayAndTime } from "../../common/format";
import { unitsLeft, sharesOf } from "../../common/sales";
import { useChoice } from "../offer/choice";
import { ChoiceBar, OfferedWines } from "../offer/OfferedWines";
import { useWines } from "../offer/useWines";
import { AllocationRequests } from "../offer/AllocationRequests";
import { Story } from "../../common/Story";
import { Blocked } from "./Blocked";
import { useShare } from "./useShare";

const text = releaseTexts.allocation;

type Props = { allocation: OwnAllocation; reload: () => Promise<void> };

/**
 * The card of an allocation of several wines. A brief card leads to the page of the allocations,
 * because the wines would fill the screen of another page.
 */
export function SeveralShares({ isBrief, ...props }: Props & { isBrief?: boolean }) {
  const { name, message, status } = props.allocation;
  const id = useId();
  const unpaid = new Set(
    sharesOf(props.allocation)
      .flatMap((it) => it.orders)
      .filter((it) => !it.paid)
      .map((it) => it.orderId),
  );
  return (
    <section class="allocation offer" aria-labelledby={id}>
      <header>
        <h2 id={id}>{headline(props.allocation)}</h2>
        <p class="soft">{name}</p>
      </header>
      {status === "OPEN" && message && <p style={{ whiteSpace: "pre-line" }}>{message}</p>}
      {status === "OPEN" && !isBrief && <Story of={props.allocation.story} />}
      {[...unpaid].map((orderId) => (
        <p key={orderId}>
          {offerTexts.unpaid} <a href={`/orders/${orderId}`}>{text.pay}</a>
        </p>
      ))}
      {isBrief ? (
        <div class="row">
          <a class="button primary" href="/allocations">
            {offerTexts.showWines}
          </a>
        </div>
      ) : (
        <Shares key={takenOf(props.allocation)} {...props} />
      )}
    </section>
  );
}

const takenOf = (allocation: OwnAllocation) =>
  sharesOf(allocation).reduce((sum, it) => sum + it.taken, 0);

function headline(allocation: OwnAllocation) {
  const until = dayAndTime(allocation.endsAt);
  const count = sharesOf(allocation).filter((it) => unitsLeft(it) > 0).length;
  if (allocation.cancellationMessage) return text.cancelled;
  if (allocation.status !== "OPEN") return text.ended({ at: until });
  if (count > 0) return offerTexts.yours({ count, until });
  return takenOf(allocation) > 0 ? offerTexts.taken : text.canRequest({ until });
}

function Shares({ allocation, reload }: Props) {
  const { saleId, minimumBottles, actions } = allocation;
  const loaded = useWines(sharesOf(allocation));
  const items = (loaded.data ?? []).map((it) => ({ ...it, limit: unitsLeft(it) }));
  const taken = takenOf(allocation);
  // After an order, the choice starts again with all that is left.
  const everything = Object.fromEntries(items.map((it) => [it.productId, it.limit]));
  const choice = useChoice(`${saleId}:${taken}`, items, minimumBottles, everything);
  const { take, decline, isBusy, problem } = useShare(saleId, reload);
  if (loaded.problem) return <Failure of={loaded.problem} />;
  if (!loaded.data) return <progress aria-label={allocation.name} />;
  const left = items.reduce((sum, it) => sum + it.limit, 0);
  const hasDeclined = items.every((it) => it.declined || it.limit === 0);

  return (
    <>
      {allocation.status === "OPEN" && (
        <Blocked action={left > 0 ? actions.order : actions.requestMore} reload={reload} />
      )}
      {can(actions.order) && (
        <p class="soft" role="status">
          {hasDeclined ? text.declined : text.noHurry({ count: left })}
        </p>
      )}
      <OfferedWines items={items} choice={can(actions.order) ? choice : undefined}>
        {({ wine, orders, status, requested, granted }) => (
          <>
            {orders.map(({ orderId, quantity, paid }) => (
              <p key={orderId}>
                {text.order({ count: quantity, isPaid: paid, pack: wine.packSize })}{" "}
                <a href={`/orders/${orderId}`}>{messages.waitlist.showOrder}</a>
              </p>
            ))}
            {status === "GRANTING" && requested > granted && <p>{text.requestPending}</p>}
          </>
        )}
      </OfferedWines>
      {can(actions.order) && (
        <ChoiceBar
          choice={choice}
          label={offerTexts.order}
          isBlocked={isBusy || choice.bottles === 0 || choice.shortfall > 0}
          problem={problem}
          onClick={() => take(choice.items)}
        />
      )}
      {can(actions.leave) && (
        <div class="row">
          <button class="button" type="button" aria-disabled={isBusy} onClick={decline}>
            {text.decline}
          </button>
        </div>
      )}
      {items.some((it) => can(it.actions.requestMore) || can(it.actions.withdrawRequest)) && (
        <AllocationRequests sale={saleId} items={items} detail={text.grantOrder({ pack: 1 })} />
      )}
    </>
  );
}
